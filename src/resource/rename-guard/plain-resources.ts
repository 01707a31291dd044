/** Checks aws-cdk-lib's `CustomResource` with a provider of ours. It has no guard, and no `PropertyTypes`. */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { findTakeover, listForms } from './handlers';
import { rejectTakeover } from './may-take-over';
import { toMembers } from '../../contract/values';
import { isCustomResource } from '../../private/dependencies';
import { findSecrets } from '../../private/secret-attributes';
import { addWarningInValidation } from '../../private/warnings';
import { listDeclarations } from '../things/declarations';

const REMEDY = 'Use a TypedCustomResource with the same ID, type and properties.';

const resourcesByApp = new WeakMap<IConstruct, ReadonlyMap<unknown, readonly CfnResource[]>>();

/** It runs during validation, when every stack has its resources. */
export function checkPlainResources(provider: IConstruct, serviceToken: string): void {
  const { root } = provider.node;
  const resources = resourcesByApp.get(root) ?? groupByServiceToken(root);
  resourcesByApp.set(root, resources);

  for (const resource of resources.get(serviceToken) ?? []) checkPlainResource(resource, provider);
}

function groupByServiceToken(root: IConstruct): Map<unknown, CfnResource[]> {
  const groups = new Map<unknown, CfnResource[]>();
  for (const resource of root.node.findAll().filter(CfnResource.isCfnResource)) {
    if (!isCustomResource(resource) || listDeclarations(resource).length > 0) continue;
    const { serviceToken, ServiceToken: token = serviceToken } = readProperties(resource);
    groups.set(token, [...(groups.get(token) ?? []), resource]);
  }
  return groups;
}

function checkPlainResource(resource: CfnResource, provider: IConstruct): void {
  const scope = resource.node.id === 'Default' ? (resource.node.scope ?? resource) : resource;

  // Only the guard makes a rename safe for a contract with `overwrite`.
  const forms = listForms({ provider, resourceType: resource.cfnResourceType });
  const takeover = findTakeover(provider, forms, ['failsIfExists', 'neverShared']);
  if (takeover) rejectTakeover(scope, resource, { ...takeover, remedy: REMEDY, offered: [] });

  for (const name of new Set(findSecrets(readProperties(resource), resource).map(({ path }) => path[0]))) {
    const problem = `properties.${name} contains a secret, which the handler's errors and log would show.`;
    addWarningInValidation(scope, 'unmaskedProperty', `${problem} ${REMEDY}`);
  }
}

/** An L1 class has its own in camel case, and gets the others as overrides. */
function readProperties(resource: CfnResource): Readonly<Record<string, unknown>> {
  const { cfnProperties, rawOverrides } = toMembers(resource);
  return { ...toMembers(cfnProperties), ...toMembers(toMembers(rawOverrides).Properties) };
}
