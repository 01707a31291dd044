/** Checks the function of a `RelayProvider`, as far as it is known at synth. */
import { Duration, Stack, Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { SETTINGS_ID } from './function';
import { areKnownToDiffer, checkIs, misuse } from '../checks';

/** Lambda's default. @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-timeout.html */
const LAMBDAS_TIMEOUT = Duration.seconds(3);

/** `arn:<partition>:lambda:<region>:<account>:function:<name>:<qualifier>`. */
const QUALIFIED = /^arn:[^:]+:lambda:[^:]+:[^:]+:function:[^:]+:.+$/;

/** How long the function may run; undefined for an imported function. */
export function timeoutOf(handler: lambda.IFunction): Duration | undefined {
  return handler instanceof lambda.Function ? (handler.timeout ?? LAMBDAS_TIMEOUT) : undefined;
}

/** Throws if the function has asynchronous settings already. */
export function checkOwnSettings(scope: IConstruct, handler: lambda.IFunction): void {
  if (handler.node.tryFindChild(SETTINGS_ID) === undefined) return;
  throw misuse(
    scope,
    `withoutAlias must come with a function that has no asynchronous settings, got ${handler.node.path}; ` +
      'leave out its onSuccess, onFailure, retryAttempts and maxEventAge, and make one provider of it',
  );
}

/** Throws unless the stack can make an alias of the function. */
export function checkRelayedFunction(scope: IConstruct, handler: lambda.IFunction): void {
  checkIs(scope, handler, {
    name: 'handler',
    member: 'functionArn',
    allowed: 'a Lambda function',
    fix: 'make a ResourceProvider of a ProviderHandler',
  });
  const arn = Token.isUnresolved(handler.functionArn) ? undefined : handler.functionArn;
  if (handler instanceof lambda.QualifiedFunctionBase || (arn !== undefined && QUALIFIED.test(arn))) {
    const got = `the version or alias ${arn ?? handler.node.path}`;
    throw misuse(scope, `handler must be a function, of which an alias is made, got ${got}; pass the function itself`);
  }
  const stack = Stack.of(scope);
  for (const place of ['region', 'account'] as const) {
    const [own, got] = [stack[place], handler.env[place]];
    if (!areKnownToDiffer(own, got)) continue;
    throw misuse(
      scope,
      `handler must be in the stack's own ${place} ${own}, got a function of ${got}; make the provider in a ` +
        `stack of ${got}, ` +
        'and name its serviceToken where stacks may use it',
    );
  }
}
