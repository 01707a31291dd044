/** The permission to ask CloudFormation about a stack (lambda/shared/stack-phase.ts). */
import { Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { IConstruct } from 'constructs';
import { toMembers } from '../../contract/values';
import { findRootStack } from '../../private/dependencies';

/** @param actions such as `DescribeStacks` */
export function allowStackQueries(actions: readonly string[], stacks: readonly Stack[]): iam.PolicyStatement {
  return new iam.PolicyStatement({
    actions: actions.map((action) => `cloudformation:${action}`),
    resources: [...new Set(stacks)].map((stack) => (usesPrecreatedRoles(stack) ? formatAnyId(stack) : stack.stackId)),
  });
}

/** Whether roles are created outside the app (`Role.customizeRoles`), before the stack has an ID. */
export function usesPrecreatedRoles(scope: IConstruct): boolean {
  const { preventSynthesis } = toMembers(scope.node.tryGetContext('@aws-cdk/iam:customizeRoles'));
  return preventSynthesis === true;
}

/** CloudFormation generates the name of a nested stack, and begins it with the name of the root stack. */
function formatAnyId(stack: Stack): string {
  const resourceName = `${findRootStack(stack).stackName}${stack.nested ? '-' : '/'}*`;
  return stack.formatArn({ service: 'cloudformation', resource: 'stack', resourceName });
}
