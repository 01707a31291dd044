/** Small apps for the guard against renames. */
import { Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import type { Construct } from 'constructs';
import { findConflicts } from '../../../../lambda/responder/conflicts';
import * as kit from '../../../../src';
import { RENAME_GUARD_TYPE } from '../../../../src/wire/rename-guard';
import { aFolder, anApp } from '../../support';

export type Declare = (stack: Stack) => unknown;

const CODE = aFolder({ 'index.js': 'exports.handler = async () => {};' });

export const getProvider = (scope: Construct, id = 'Things'): kit.ResourceProvider =>
  kit.ResourceProvider.getOrCreate(scope, id, { handler: kit.ProviderHandler.fromAsset(CODE, 'index.handler') });

/** A resource whose thing the property `name` names. */
export function addThing(
  scope: Construct,
  id: string,
  name: unknown,
  props: Partial<kit.TypedCustomResourceProps> = {},
): kit.TypedCustomResource {
  const provider = props.provider ?? getProvider(scope);
  const common = { provider, resourceType: 'Custom::Thing', properties: { name }, namedBy: ['name'] };
  return new kit.TypedCustomResource(scope, id, { ...common, ...props });
}

export function addSetting(scope: Construct, id: string, Name: string, props: kit.AwsCallProps = {}): kit.AwsCall {
  return new kit.AwsCall(scope, id, {
    identity: [Name],
    overwrite: true,
    onUpdate: { service: 'SSM', action: 'putParameter', parameters: { Name, Value: 'on', Overwrite: true } },
    onDelete: { service: 'SSM', action: 'deleteParameter', parameters: { Name } },
    resources: ['*'],
    ...props,
  });
}

export function aShop(declare: Declare, context: Record<string, unknown> = {}): Stack {
  const stack = new Stack(anApp({ context }), 'Shop');
  declare(stack);
  return stack;
}

/** It throws for a cycle, which synthesis does not notice. */
export function findGuard(stack: Stack) {
  const [entry] = Object.entries(Template.fromStack(stack).findResources(RENAME_GUARD_TYPE));
  return entry && { logicalId: entry[0], resource: entry[1], claims: entry[1].Properties.Claims };
}

export const readClaims = (declare: Declare) => findGuard(aShop(declare))?.claims ?? {};

/** Also checks that a rollback gets the same verdict. */
export function isRejected(before: Declare, after: Declare): boolean {
  const [old, now] = [readClaims(before), readClaims(after)];
  const conflicts = findConflicts(old, now);
  expect(findConflicts(now, old) === undefined).toBe(conflicts === undefined);
  return conflicts !== undefined;
}
