/** Applies the props that every ready-made resource has. */
import { CfnCondition, Duration } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { checkWait } from '../../provider/times';
import { findCfnResource, TypedCustomResource } from '../../resource/typed-custom-resource';

interface ResourceOptions {
  readonly condition?: CfnCondition;
  readonly timeout?: Duration;
}

/** @param scope the ready-made resource, which errors name */
export function applyResourceOptions(scope: Construct, resource: TypedCustomResource, options: ResourceOptions): void {
  const { condition, timeout } = options;
  checkWait(scope, 'timeout', timeout);

  const cfnResource = findCfnResource(resource);
  cfnResource.cfnOptions.condition = condition;
  // It may be shorter than the function's timeout: the function also stops when CloudFormation does.
  if (timeout !== undefined) cfnResource.addPropertyOverride('ServiceTimeout', timeout.toSeconds());
}
