/** The Node.js version of functions if the author names none. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { misuse } from './checks';

/** Key of the CDK's context, in `cdk.json` or set at any construct. */
const CONTEXT_KEY = 'cdk-custom-resource-kit:nodeRuntime';

/**
 * The runtime that the context names, such as `nodejs22.x`, or the newest Node.js that Lambda offers in the
 * region.
 */
export function nodeRuntime(scope: Construct): lambda.Runtime {
  const name: unknown = scope.node.tryGetContext(CONTEXT_KEY);
  if (name === undefined) return lambda.determineLatestNodeRuntime(scope);
  if (typeof name === 'string' && /^nodejs[2-9]\d\.x$/.test(name)) {
    return new lambda.Runtime(name, lambda.RuntimeFamily.NODEJS, { supportsInlineCode: true });
  }
  throw misuse(
    scope,
    `context ${CONTEXT_KEY} must be a Node.js runtime from nodejs20.x on, got ${JSON.stringify(name)}; for ` +
      'example "nodejs22.x"',
  );
}
