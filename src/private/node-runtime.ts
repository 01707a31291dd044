/** The default Node.js runtime for this library's functions. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { misuse } from './checks';

/** The CDK context key. It can be set in `cdk.json` or on any construct. */
const CONTEXT_KEY = 'cdk-custom-resource-kit:nodeRuntime';

/** Returns the runtime from the context, such as `nodejs22.x`, or else the latest Node.js runtime in the region. */
export function determineNodeRuntime(scope: Construct): lambda.Runtime {
  const name: unknown = scope.node.tryGetContext(CONTEXT_KEY);
  if (name === undefined) return lambda.determineLatestNodeRuntime(scope);
  if (typeof name === 'string' && /^nodejs[2-9]\d\.x$/.test(name)) {
    return new lambda.Runtime(name, lambda.RuntimeFamily.NODEJS, { supportsInlineCode: true });
  }
  throw misuse(
    scope,
    `The context value ${CONTEXT_KEY} must be nodejs20.x or later, but it is ${JSON.stringify(name)}. Use a ` +
      'runtime name such as "nodejs22.x".',
  );
}
