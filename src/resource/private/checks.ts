/** Validates the props of a `TypedCustomResource`, before the construct exists. */
import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { checkOutputNames } from './outputs';
import { toMembers } from '../../contract/values';
import { areKnownToDiffer, checkIs, checkPattern, misuse, spellName, toChildPath } from '../../private/checks';
import { IResourceProvider } from '../../provider/resource-provider-ref';
import { RESOURCE_TYPE } from '../../wire';
import { checkProperties } from '../properties/check';
import { checkNaming } from '../rename-guard/handlers';
import { TypedCustomResourceProps } from '../typed-custom-resource-props';

export function checkProps(scope: Construct, id: string, props: TypedCustomResourceProps): void {
  const path = toChildPath(scope, id);
  checkProvider(path, props);
  const { outputs = {}, properties = {} } = props;
  checkProperties({ scope, path }, properties);
  checkResourceType(path, props.resourceType);
  checkOutputNames(path, outputs);
  checkRemovalPolicy(path, props.removalPolicy);
  checkRegion(scope, path, props.provider);
  checkNaming(path, props);
}

function checkResourceType(path: string, resourceType: string): void {
  checkPattern(path, resourceType, {
    name: 'resourceType',
    pattern: RESOURCE_TYPE,
    allowed: '"Custom::" followed by 1 to 52 letters, digits, "_", "@" and "-"',
    fix: 'Use a type such as "Custom::DatabaseUser".',
  });
}

function checkRemovalPolicy(path: string, removalPolicy?: RemovalPolicy): void {
  if (removalPolicy !== RemovalPolicy.SNAPSHOT) return;
  throw misuse(
    path,
    `${spellName('removalPolicy')} cannot be SNAPSHOT, because CloudFormation does not take snapshots of custom ` +
      'resources. Use DESTROY, RETAIN or RETAIN_ON_UPDATE_OR_DELETE.',
  );
}

/**
 * Rejects a function or a service token. Without this check, the template would have no `ServiceToken`.
 *
 * @param props JavaScript may pass none
 */
export function checkProvider(path: string, props: unknown): void {
  checkIs(path, toMembers(props).provider, {
    name: 'provider',
    member: 'serviceToken',
    allowed: 'a ResourceProvider or a RelayProvider',
    fix: 'Pass the provider itself. To use your own function, wrap it in a RelayProvider.',
  });
}

function checkRegion(scope: Construct, path: string, provider: IResourceProvider): void {
  const [own, theirs] = [Stack.of(scope).region, Stack.of(provider).region];
  if (!areKnownToDiffer(own, theirs)) return;
  throw misuse(
    path,
    `provider must be in the resource's region (${own}), but ${provider.node.path} is in ${theirs}. ` +
      'CloudFormation does not call providers across regions, so create one provider per region.',
  );
}
