/**
 * Decides whether `require` may load an ES module in a function. Lambda disables that, and AWS does not support a
 * function that enables it, so this library never does. No runtime counts as an exception, however new.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html#nodejs-experimental-features
 */
import type * as lambda from 'aws-cdk-lib/aws-lambda';
import { toMembers } from '../../contract/values';
import { resolveResource } from '../../private/template-graph';

/** Matches the flag that enables it, one that may preload a compiler, and a dynamic reference. */
const MAY_ENABLE = /(?:^|[\s"])(?:--experimental[-_]require[-_]module|--require|--import|-r\b)|\{\{resolve:/;

/** Call it when the app is complete, because an aspect or an override can change the environment. */
export function mayRequireEsModules(resource: lambda.CfnFunction): boolean {
  const { Environment: environment } = resolveResource(resource).Properties ?? {};
  const variables = toMembers(toMembers(environment).Variables);
  const isConditional = 'Fn::If' in toMembers(environment) || 'Fn::If' in variables;
  // A wrapper script can pass any flag to Node.js.
  if (isConditional || 'AWS_LAMBDA_EXEC_WRAPPER' in variables) return true;

  const { NODE_OPTIONS: options = '' } = variables;
  return typeof options !== 'string' || MAY_ENABLE.test(options);
}
