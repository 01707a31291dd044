/** The function that runs an author's handler, for a provider or a job. */
import { Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { FUNCTION_ID } from './blueprints';
import { checkEnvironmentSize } from './checks';
import { acknowledgeDefaultRuntime } from '../../private/default-runtime';
import { noteOtherLogGroup } from '../logs/log-access';
import { decrypt, sendTraces } from '../permissions/permissions';

type Traced = Pick<lambda.FunctionProps, 'tracing'>;

export function createHandlerFunction(scope: Construct, { tracing, ...props }: lambda.FunctionProps): lambda.Function {
  const fn = new lambda.Function(scope, FUNCTION_ID, props);
  checkEnvironmentSize(fn);
  noteOtherLogGroup(fn);
  acknowledgeDefaultRuntime(fn);

  // The prop `tracing` would also add a policy for permissions that the role already has.
  const resource = fn.node.defaultChild;
  if (isTraced({ tracing }) && resource instanceof lambda.CfnFunction) resource.tracingConfig = { mode: tracing };
  return fn;
}

/** Lists the permissions that Lambda checks when it creates a function with a key or with traces. */
export function listForOptions(keyArn: string | undefined, props: Traced): iam.PolicyStatement[] {
  return [...(keyArn === undefined ? [] : [decrypt(keyArn)]), ...(isTraced(props) ? [sendTraces()] : [])];
}

function isTraced({ tracing = lambda.Tracing.DISABLED }: Traced): boolean {
  return tracing !== lambda.Tracing.DISABLED;
}

/**
 * Adds dependencies so that CloudFormation creates the policies before the function, because Lambda checks that the
 * role can access the VPC and X-Ray.
 *
 * The security groups also depend on the policies, so that CloudFormation deletes the groups first. A group can only be
 * deleted after Lambda has deleted the function's network interfaces. Lambda does that a few minutes after the function
 * leaves the VPC, and needs the policies to do it.
 *
 * @see https://github.com/aws/aws-cdk/issues/34400
 */
export function waitForPolicies(
  handlerFunction: lambda.Function,
  policies: iam.Policy[],
  responder?: lambda.IFunction,
): void {
  // The policies may refer to the responder, so the groups that a blueprint has also given to it cannot wait for them.
  const own = listSecurityGroups(handlerFunction).filter(
    (group) => Stack.of(group) === Stack.of(handlerFunction) && !listSecurityGroups(responder).includes(group),
  );
  for (const dependent of [handlerFunction, ...own]) dependent.node.addDependency(...policies);
}

export function listSecurityGroups(fn?: lambda.IFunction): ec2.ISecurityGroup[] {
  return fn?.isBoundToVpc ? fn.connections.securityGroups : [];
}
