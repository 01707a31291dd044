/** Rejects the kinds of Lambda function that cannot be invoked during a deployment. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { findFunctionResource } from '../../packaging/hash/function-hash';
import { misuse, spellName } from '../../private/checks';
import { resolveResource } from '../../private/template-graph';
import { whenComplete } from '../../private/when-complete';

/** Why each option of a function prevents its use, by the option's name. */
export const NOT_INVOCABLE = {
  // https://docs.aws.amazon.com/lambda/latest/dg/durable-invoking.html
  durableConfig: 'a durable function does not support the destinations that report its result',
  // https://docs.aws.amazon.com/lambda/latest/dg/tenant-isolation-invoke.html
  tenancyConfig: 'every invocation would need a tenant ID, and a deployment sends none',
};

/** How the function is invoked. */
export interface Invocation {
  /** Whether the caller waits for the result. Otherwise the result goes to a destination. */
  readonly isSynchronous?: boolean;
}

/**
 * Fails synthesis if the function has tenant isolation, or is durable. A durable function can only be invoked
 * synchronously, through a version or an alias.
 *
 * It reads the finished template, because older versions of aws-cdk-lib can only set these options with an override.
 */
export function checkInvocable(scope: IConstruct, fn: lambda.IFunction, { isSynchronous }: Invocation = {}): void {
  const qualified: lambda.IFunction | undefined = Reflect.get(fn, 'lambda');
  const reject = (option: keyof typeof NOT_INVOCABLE, reason: string, fix: string): never => {
    throw misuse(scope, `The function ${fn.node.path} must not have ${spellName(option)}, because ${reason}. ${fix}`);
  };

  whenComplete(scope, () => {
    const resource = findFunctionResource(qualified ?? fn);
    const { DurableConfig, TenancyConfig } = (resource && resolveResource(resource).Properties) ?? {};
    // An imported function may declare its tenancy.
    if ((TenancyConfig ?? Reflect.get(fn, 'tenancyConfig')) !== undefined) {
      reject('tenancyConfig', NOT_INVOCABLE.tenancyConfig, 'Use a function without it.');
    }

    if (DurableConfig === undefined) return;
    if (!isSynchronous) reject('durableConfig', NOT_INVOCABLE.durableConfig, 'Use a function without it.');
    if (qualified !== undefined) return;
    reject(
      'durableConfig',
      'a durable function cannot be invoked by its unqualified ARN',
      // https://docs.aws.amazon.com/lambda/latest/dg/durable-invoking.html
      `Pass a version or an alias, with an ${spellName('executionTimeout')} of at most 15 minutes. Lambda rejects the ` +
        'synchronous invocation of a function that may run for longer.',
    );
  });
}
