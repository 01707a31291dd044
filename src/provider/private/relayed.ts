/** Validates the function of a `RelayProvider`, as far as is possible during synthesis. */
import { Duration, Stack, Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { areKnownToDiffer, checkIs, misuse, spellName, spellNames } from '../../private/checks';
import { SETTINGS_ID } from '../../private/template-graph';

/** Lambda's default. @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-timeout.html */
const DEFAULT_LAMBDA_TIMEOUT = Duration.seconds(3);

/** `arn:<partition>:lambda:<region>:<account>:function:<name>:<qualifier>`. */
const QUALIFIED = /^arn:[^:]+:lambda:[^:]+:[^:]+:function:[^:]+:.+$/;

/** Returns the function's timeout, or undefined if the function is imported. */
export function findTimeout(handler: lambda.IFunction): Duration | undefined {
  return handler instanceof lambda.Function ? (handler.timeout ?? DEFAULT_LAMBDA_TIMEOUT) : undefined;
}

/** Throws if the function already has asynchronous settings. */
export function checkOwnSettings(scope: IConstruct, handler: lambda.IFunction): void {
  if (handler.node.tryFindChild(SETTINGS_ID) === undefined) return;
  throw misuse(
    scope,
    `${spellName('withoutAlias')} requires a function without asynchronous settings, ` +
      `but ${handler.node.path} has them. ` +
      spellNames('Remove its onSuccess, onFailure, retryAttempts and maxEventAge, and use it for only one provider.'),
  );
}

/** Throws unless the stack can create an alias of the function. */
export function checkRelayedFunction(scope: IConstruct, handler: lambda.IFunction): void {
  checkIs(scope, handler, {
    name: 'handler',
    member: 'functionArn',
    allowed: 'a Lambda function',
    fix: 'To use a ProviderHandler, create a ResourceProvider instead.',
  });

  const arn = Token.isUnresolved(handler.functionArn) ? undefined : handler.functionArn;
  if (handler instanceof lambda.QualifiedFunctionBase || (arn !== undefined && QUALIFIED.test(arn))) {
    throw misuse(
      scope,
      `handler must not be a version or an alias, but it is ${arn ?? handler.node.path}. Pass the function ` +
        'itself, because the provider creates its own alias.',
    );
  }

  const stack = Stack.of(scope);
  for (const key of ['region', 'account'] as const) {
    const [own, actual] = [stack[key], handler.env[key]];
    if (!areKnownToDiffer(own, actual)) continue;
    throw misuse(
      scope,
      `handler must be in the stack's ${key} (${own}), but it is in ${actual}. Create the provider in a stack ` +
        `in ${actual}, and import it by its ${spellName('serviceToken')} in the stacks that can use it.`,
    );
  }
}
