/** Checks aws-cdk-lib's `CustomResource` with a provider of ours. It has no guard, and no `PropertyTypes`. */
import { CfnResource, Stage } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { toMembers } from '../../contract/values';
import { createAppCache } from '../../packaging/shared/once-per-app';
import { isCustomResource } from '../../private/dependencies';
import { rejectTakeover } from '../../private/may-take-over';
import { findSecrets } from '../../private/secret-attributes';
import { addWarningInValidation } from '../../private/warnings';
import { findTakeover, listForms } from '../handler-forms';

const REMEDY = 'Use a TypedCustomResource with the same ID, type and properties.';

const getGroups = createAppCache<ReadonlyMap<unknown, readonly CfnResource[]>>();

/** It runs during validation, when every stack has its resources. */
export function checkPlainResources(provider: IConstruct, serviceToken: string): void {
  // Each stage is validated when it is synthesized, which may be before the app has its next one.
  const stage = Stage.of(provider) ?? provider.node.root;
  const resources = getGroups(stage, stage.node.path, () => groupByServiceToken(stage));

  for (const resource of resources.get(serviceToken) ?? []) checkPlainResource(resource, provider);
}

function groupByServiceToken(stage: IConstruct): Map<unknown, CfnResource[]> {
  const groups = new Map<unknown, CfnResource[]>();
  for (const resource of stage.node.findAll().filter(CfnResource.isCfnResource)) {
    // A `TypedCustomResource` may be of another copy of this package.
    if (!isCustomResource(resource) || toMembers(resource.node.scope).getAttBoolean !== undefined) continue;
    const { serviceToken, ServiceToken: token = serviceToken } = readProperties(resource);
    groups.set(token, [...(groups.get(token) ?? []), resource]);
  }
  return groups;
}

function checkPlainResource(resource: CfnResource, provider: IConstruct): void {
  const scope = resource.node.id === 'Default' ? (resource.node.scope ?? resource) : resource;

  // Only the guard makes a rename safe for a contract with `overwrite`.
  const forms = listForms(provider, resource.cfnResourceType);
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
