import { Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { RelayProvider } from '../../../../src';
import { checkInvocable } from '../../../../src/provider/function/invocable';
import { aProvider, aStack, removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

/** The oldest aws-cdk-lib has neither prop, so these tests use overrides. */
const OPTIONS = {
  durableConfig: { property: 'DurableConfig', value: { ExecutionTimeout: 60 } },
  tenancyConfig: { property: 'TenancyConfig', value: { TenantIsolationMode: 'PER_TENANT' } },
};
type Option = keyof typeof OPTIONS;

function aFunction(stack: Stack, option: Option): lambda.Function {
  const code = lambda.Code.fromInline('def handler(event, context): pass');
  const fn = new lambda.Function(stack, 'Job', { code, handler: 'index.handler', runtime: lambda.Runtime.PYTHON_3_13 });
  (fn.node.defaultChild as lambda.CfnFunction).addPropertyOverride(OPTIONS[option].property, OPTIONS[option].value);
  return fn;
}

describe.each<Option>(['durableConfig', 'tenancyConfig'])('%s', (option) => {
  test('is rejected in the functionOptions of a ResourceProvider', () => {
    expect(() => aProvider(aStack(), { functionOptions: { [option]: {} } })).toThrow(
      `functionOptions must not contain ${option}, because`,
    );
  });

  test.each([false, true])('is rejected on the function of a RelayProvider (withoutAlias: %s)', (withoutAlias) => {
    const stack = aStack();
    new RelayProvider(stack, 'Relay', { handler: aFunction(stack, option), withoutAlias });

    expect(() => Template.fromStack(stack)).toThrow(
      `Stack/Relay: The function Stack/Job must not have ${option}, because`,
    );
  });
});

describe('a synchronous caller', () => {
  function synthesize(option: Option, select: (fn: lambda.Function) => lambda.IFunction): void {
    const stack = aStack();
    checkInvocable(stack, select(aFunction(stack, option)), { isSynchronous: true });
    Template.fromStack(stack);
  }

  test('can invoke a durable function only through a version or an alias', () => {
    expect(() => synthesize('durableConfig', (fn) => fn)).toThrow(/Pass a version or an alias, .* at most 15 minutes/);
    expect(() => synthesize('durableConfig', (fn) => fn.latestVersion)).not.toThrow();
  });

  test('cannot invoke a function with tenant isolation, even through a version', () => {
    expect(() => synthesize('tenancyConfig', (fn) => fn.latestVersion)).toThrow('tenancyConfig');
  });
});
