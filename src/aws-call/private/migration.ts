/**
 * Takes the place of the function behind aws-cdk-lib's `AwsCustomResource`. CloudFormation cannot move a
 * resource to another function, so the function has to keep its logical ID, and with it its ARN.
 */
import { isDeepStrictEqual } from 'util';
import { CfnResource, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { AwsCustomResource } from 'aws-cdk-lib/custom-resources';
import { IConstruct } from 'constructs';
import { encodeParameters } from './calls';
import { isKnownField } from './installed-sdk';
import { toMembers } from '../../contract/values';
import { misuse, spellName, spellNames } from '../../private/checks';
import { resolveResource, SETTINGS_ID } from '../../private/template-graph';
import { addNote } from '../../private/warnings';
import { whenComplete } from '../../private/when-complete';
import { ResourceProvider } from '../../provider/resource-provider';
import { ID_REFERENCE, SentCalls, takesOutputsFromChange } from '../../wire/aws-call';
import { AwsApiCall } from '../aws-api-call';

/** The function is a singleton, so its construct ID and its logical IDs are the same in every stack. */
const SINGLETON_ID = 'AWS679f53fac002430cb0da5b7982bd2287';
export const SINGLETON_LOGICAL_ID = `${SINGLETON_ID}2D164C4C`;
const ROLE_LOGICAL_ID = `${SINGLETON_ID}ServiceRoleC1EA0FF2`;

/**
 * Returns `onDelete` as `AwsCustomResource` has it. If a deployment removes the last migrated `AwsCall` while
 * an `AwsCustomResource` remains, or if the migration is rolled back, aws-cdk-lib's code gets the Delete.
 */
export function renderOldDelete(scope: IConstruct, onDelete: AwsApiCall | undefined): string | undefined {
  if (onDelete === undefined) return undefined;
  const { service, action, region, assumedRoleArn, externalId, ignoreErrorCodesMatching } = onDelete;
  const parameters = encodeParameters(onDelete.parameters);
  const call = { service, action, parameters, region, assumedRoleArn, externalId, ignoreErrorCodesMatching };
  return Stack.of(scope).toJsonString({ ...call, logApiResponseData: false });
}

/**
 * aws-cdk-lib's code would send the physical ID as CloudFormation holds it. That has a suffix if this library has
 * created the thing, as in a replacement, and synthesis cannot know whether it has.
 */
export function noteOrphanAfterRemoval(scope: IConstruct, cfnResource: CfnResource): void {
  whenComplete(scope, () => {
    if (Stack.of(scope).node.tryFindChild(SINGLETON_ID) === undefined) return;

    const { Delete = '' } = resolveResource(cfnResource).Properties ?? {};
    if (JSON.stringify(Delete).includes(ID_REFERENCE)) addNote(scope, 'lastMovedCall', spellNames(LAST_MOVED_CALL));
  });
}

const LAST_MOVED_CALL =
  "If a deployment removes this resource, and leaves the stack an AwsCustomResource but no moved AwsCall, aws-cdk-lib's " +
  'code sends onDelete. It may send the wrong physical ID, and orphan the thing. In that deployment, keep or add ' +
  'another AwsCall with migratedFromAwsCustomResource.';

/**
 * Whether the Update that takes over a resource may be unable to return an output. CloudFormation then forgets the
 * value, because the outputs of each response replace the earlier ones.
 */
export function losesOutputInMigration(calls: SentCalls, path: string): boolean {
  const { create, update } = calls;
  if (create === undefined || !takesOutputsFromChange(calls)) return false;
  const updateKeepsId = update?.physicalResourceId === undefined && (update?.physicalResourceIdPath ?? path) === path;
  if (create.physicalResourceIdPath === path && updateKeepsId) return false;
  if (update === undefined) return true;
  const isSameAction = update.service === create.service && update.action === create.action;
  return !isSameAction && !isKnownField(update, path);
}

/**
 * Keeps the role's ARN, which trust policies may name. The policy of an `AwsCustomResource` that is being
 * removed also stays attached to the role until its `onDelete` has run.
 */
export function takeOverRole(provider: ResourceProvider): void {
  findResource(provider.node.tryFindChild('Role'))?.overrideLogicalId(ROLE_LOGICAL_ID);
}

/**
 * Lets the provider serve the `AwsCustomResource`s that remain in the stack, such as those that aws-cdk-lib
 * creates itself. Their function and role leave the template, and references to them reach the provider's.
 */
export function serveRemainingResources(provider: ResourceProvider): void {
  whenComplete(provider, () => {
    const stack = Stack.of(provider);
    const singleton = stack.node.tryFindChild(SINGLETON_ID);
    if (!(singleton instanceof lambda.Function) || findResource(singleton) === undefined) return;

    checkSameSettings(provider, singleton);
    if (singleton.role !== provider.role) replaceRole(provider, singleton);
    singleton.node.tryRemoveChild('Resource');

    const settings = provider.handlerFunction.node.findChild(SETTINGS_ID);
    for (const construct of stack.node.findAll()) {
      if (!(construct instanceof AwsCustomResource) || Stack.of(construct) !== stack) continue;
      construct.node.defaultChild?.node.addDependency(settings);
    }
  });
}

/** The function would otherwise lose its name, and with it its ARN, or its network. */
function checkSameSettings(provider: ResourceProvider, singleton: lambda.Function): void {
  const [theirs, ours] = [singleton, provider.handlerFunction].map((handler) => {
    const resource = findResource(handler);
    const { FunctionName, VpcConfig } = (resource && resolveResource(resource).Properties) ?? {};
    return { functionName: FunctionName, vpc: toMembers(VpcConfig).SubnetIds };
  });

  for (const name of ['functionName', 'vpc'] as const) {
    if (theirs?.[name] === undefined || isDeepStrictEqual(theirs[name], ours?.[name])) continue;
    const props = name === 'vpc' ? `vpc and ${spellName('vpcSubnets')}` : spellName(name);
    throw misuse(
      provider,
      `A remaining AwsCustomResource sets ${spellName(name)} for the function that it now ` +
        `shares with the moved AwsCalls. Pass the same ${props} to the first moved AwsCall. If the ` +
        'deployed function does not have that option, remove it from the AwsCustomResource instead.',
    );
  }
}

function replaceRole(provider: ResourceProvider, singleton: lambda.Function): void {
  const role = singleton.node.tryFindChild('ServiceRole');
  const [theirs, ours] = [role, provider.node.tryFindChild('Role')].map(findResource);
  if (role === undefined || theirs === undefined || ours === undefined) {
    throw misuse(
      provider,
      'The moved AwsCalls and the remaining AwsCustomResources share a function, but ' +
        'have different roles. Pass the same role to both, or to neither.',
    );
  }

  theirs.overrideLogicalId(ours.stack.resolve(ours.logicalId));
  role.node.tryRemoveChild('Resource');
}

function findResource(construct: IConstruct | undefined): CfnResource | undefined {
  const resource = construct?.node.tryFindChild('Resource');
  return CfnResource.isCfnResource(resource) ? resource : undefined;
}
