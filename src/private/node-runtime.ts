/** The default Node.js runtime for this library's functions. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { misuse } from './checks';
import { markAsDefault } from './default-runtime';
import { CONFIGURABLE_RUNTIME, mayHaveOverride, resolveResource } from './template-graph';

/** The CDK context key. It can be set in `cdk.json` or on any construct. */
const CONTEXT_KEY = 'cdk-custom-resource-kit:nodeRuntime';

const SUPPORTED = /^nodejs[2-9]\d\.x$/;

/** Returns the runtime from the context, such as `nodejs24.x`, or else the latest Node.js runtime in the region. */
export function determineNodeRuntime(scope: Construct): lambda.Runtime {
  const name: unknown = scope.node.tryGetContext(CONTEXT_KEY);
  if (name === undefined) return markAsDefault(lambda.determineLatestNodeRuntime(scope));
  if (typeof name === 'string' && SUPPORTED.test(name)) {
    return new lambda.Runtime(name, lambda.RuntimeFamily.NODEJS, { supportsInlineCode: true });
  }

  throw misuse(
    scope,
    `The context value ${CONTEXT_KEY} must be nodejs20.x or later, but it is ${JSON.stringify(name)}. Use a ` +
      'runtime name such as "nodejs24.x".',
  );
}

/** Lets `CustomResourceConfig.addLambdaRuntime` choose the runtime of a shared function, unless the context does. */
export function acceptConfiguredRuntime({ node }: lambda.Function): void {
  const resource = node.defaultChild;
  if (node.tryGetContext(CONTEXT_KEY) !== undefined || !(resource instanceof lambda.CfnFunction)) return;
  node.addMetadata(CONFIGURABLE_RUNTIME, lambda.RuntimeFamily.NODEJS);

  // In a few regions, the default of an old aws-cdk-lib is too old. That has never failed synthesis.
  const { runtime: byDefault } = resource;
  node.addValidation({
    validate: () => {
      if (resource.runtime === byDefault && !mayHaveOverride(resource, 'Runtime')) return [];
      const { Runtime: name } = resolveResource(resource).Properties ?? {};
      if (typeof name !== 'string' || name === byDefault || SUPPORTED.test(name)) return [];

      return [
        `This function requires nodejs20.x or later, but the app sets ${name}. Pass a later runtime to ` +
          `CustomResourceConfig, or set the context value ${CONTEXT_KEY}.`,
      ];
    },
  });
}
