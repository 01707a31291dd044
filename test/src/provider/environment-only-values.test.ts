/**
 * CloudFormation invokes no handler when only the function's environment changes, so synthesis reports the parameters
 * that are affected.
 */
import { CfnCondition, CfnParameter, Fn, Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as ssm from 'aws-cdk-lib/aws-ssm';
import { IResourceProvider, RelayProvider, TypedCustomResource } from '../../../src';
import { aProvider, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

type Provide = (stack: Stack, environment: Record<string, string>) => IResourceProvider;

const PROVIDERS: Record<string, Provide> = {
  ResourceProvider: (stack, environment) => aProvider(stack, { environment }),
  RelayProvider: (stack, environment) => {
    const handler = new lambda.Function(stack, 'Function', {
      runtime: lambda.Runtime.PYTHON_3_13,
      handler: 'index.handler',
      code: lambda.Code.fromInline('-'),
      environment,
    });
    return new RelayProvider(stack, 'Provider', { handler });
  },
};

/** What depends on the parameter `Stage`, or on that of an SSM parameter. */
const VALUES: Record<string, [path: string, value: (stack: Stack) => string]> = {
  'a parameter': ['Stack/Stage', (stack) => new CfnParameter(stack, 'Stage').valueAsString],
  'a string with a parameter in it': [
    'Stack/Stage',
    (stack) => `https://${new CfnParameter(stack, 'Stage').valueAsString}.example.org`,
  ],
  'a choice by a parameter': [
    'Stack/Stage',
    (stack) => {
      const stage = new CfnParameter(stack, 'Stage').valueAsString;
      const isLive = new CfnCondition(stack, 'IsLive', { expression: Fn.conditionEquals(stage, 'live') });
      const isOpen = new CfnCondition(stack, 'IsOpen', { expression: Fn.conditionNot(isLive) });
      return Fn.conditionIf(isOpen.logicalId, 'a', 'b').toString();
    },
  ],
  'a parameter of Systems Manager': [
    'Stack/SsmParameterValue:stage:C96584B6-F00A-464E-AD19-53AFF4B05118.Parameter',
    (stack) => ssm.StringParameter.valueForStringParameter(stack, 'stage'),
  ],
};

describe.each(Object.entries(PROVIDERS))('%s', (_name, provide) => {
  test.each(Object.entries(VALUES))(
    '%s that appears only in the environment causes a warning, unless it is also a property',
    (_value, [path, createValue]) => {
      const annotations = (asProperty: boolean) => {
        const stack = aStack();
        const value = createValue(stack);
        const provider = provide(stack, { LEVEL: 'debug', STAGE: value });
        new TypedCustomResource(stack, 'Thing', {
          provider,
          resourceType: 'Custom::Thing',
          properties: asProperty ? { stage: value } : {},
        });
        return Annotations.fromStack(stack);
      };

      annotations(false).hasWarning(
        '/Stack/Provider',
        "The handler is not invoked when these parameters change, because they appear only in the function's " +
          `environment: STAGE (${path}). Also pass them as properties. For a secret, pass a version number that ` +
          'changes with it. [ack: cdk-custom-resource-kit:parameterOnlyInEnvironment]',
      );
      annotations(true).hasNoWarning('*', Match.anyValue());
    },
  );

  test('a provider without resources causes no warning', () => {
    const stack = aStack();
    provide(stack, { STAGE: new CfnParameter(stack, 'Stage').valueAsString });

    Annotations.fromStack(stack).hasNoWarning('*', Match.anyValue());
  });
});
