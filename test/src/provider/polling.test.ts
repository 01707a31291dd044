/** What a `totalTimeout` adds to the template. */
import { CfnParameter, Duration, NestedStack, Stack } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { toRecord } from '../../../lambda/shared/values';
import { OutputType, RelayProvider, ResourceProvider, TypedCustomResource } from '../../../src';
import { aFunction } from '../deploy-task/support';
import { aHandler, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const totalTimeout = Duration.minutes(45);

function aResource(stack: Stack, id: string, provider: ResourceProvider | RelayProvider): TypedCustomResource {
  return new TypedCustomResource(stack, id, {
    provider,
    resourceType: 'Custom::Thing',
    properties: {},
    outputs: { endpoint: OutputType.STRING },
  });
}

function countAddedTypes(declare: (stack: Stack, time?: Duration) => void): Record<string, number> {
  const types = (time?: Duration) => {
    const stack = aStack();
    declare(stack, time);
    return Object.values(Template.fromStack(stack).toJSON().Resources).map((resource) =>
      String(toRecord(resource).Type),
    );
  };
  const before = types();
  const counts: Record<string, number> = {};
  for (const type of types(totalTimeout)) counts[type] = (counts[type] ?? 0) + 1;
  for (const type of before) counts[type] = (counts[type] ?? 0) - 1;
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0));
}

test('the first provider adds a state machine, its role and a policy, but no function', () => {
  expect(
    countAddedTypes((stack, time) => {
      aResource(stack, 'Thing', new ResourceProvider(stack, 'Provider', { handler: aHandler(), totalTimeout: time }));
    }),
  ).toEqual({ 'AWS::StepFunctions::StateMachine': 1, 'AWS::IAM::Role': 1, 'AWS::IAM::Policy': 1 });
});

test('further providers share the state machine, even if their functions use outputs of other resources', () => {
  expect(
    countAddedTypes((stack, time) => {
      const first = aResource(
        stack,
        'First',
        new ResourceProvider(stack, 'Provider', { handler: aHandler(), totalTimeout: time }),
      );
      const environment = { ENDPOINT: first.getAttString('endpoint') };
      aResource(
        stack,
        'Second',
        new ResourceProvider(stack, 'Other', { handler: aHandler(), totalTimeout: time, environment }),
      );
      const handler = new lambda.Function(stack, 'Function', {
        runtime: lambda.Runtime.PYTHON_3_13,
        handler: 'index.handler',
        code: lambda.Code.fromInline('-'),
        environment,
      });
      aResource(stack, 'Third', new RelayProvider(stack, 'Relay', { handler, totalTimeout: time }));
    }),
  ).toEqual({ 'AWS::StepFunctions::StateMachine': 1, 'AWS::IAM::Role': 1, 'AWS::IAM::Policy': 3 });
});

test('the responder can start the state machine, which can invoke both functions, and resources depend on that policy', () => {
  const stack = aStack();
  aResource(stack, 'Thing', new ResourceProvider(stack, 'Provider', { handler: aHandler(), totalTimeout }));
  const template = Template.fromStack(stack);
  const [machine = ''] = Object.keys(template.findResources('AWS::StepFunctions::StateMachine'));
  const policy = Object.keys(template.findResources('AWS::IAM::Policy')).find((id) => id.includes('Poll')) ?? '';

  const endOfStackId = { 'Fn::Select': [2, { 'Fn::Split': ['/', { Ref: 'AWS::StackId' }] }] };
  template.hasResourceProperties('AWS::StepFunctions::StateMachine', {
    StateMachineName: { 'Fn::Join': ['', ['custom-resource-kit-', endOfStackId]] },
  });
  const arn = {
    'Fn::Join': [
      '',
      [
        'arn:',
        { Ref: 'AWS::Partition' },
        ':states:',
        { Ref: 'AWS::Region' },
        ':',
        { Ref: 'AWS::AccountId' },
        ':stateMachine:custom-resource-kit-',
        endOfStackId,
      ],
    ],
  };
  template.hasResourceProperties('AWS::IAM::Role', {
    Policies: [
      {
        PolicyDocument: {
          Statement: Match.arrayWith([{ Action: 'states:StartExecution', Effect: 'Allow', Resource: arn }]),
        },
      },
    ],
  });
  expect(template.toJSON().Resources[policy].Properties.PolicyDocument.Statement).toEqual([
    {
      Action: 'lambda:InvokeFunction',
      Effect: 'Allow',
      Resource: [
        { 'Fn::GetAtt': [expect.stringContaining('ResponderFunction'), 'Arn'] },
        { 'Fn::GetAtt': [expect.stringContaining('ProviderFunction'), 'Arn'] },
      ],
    },
  ]);
  template.hasResource('Custom::Thing', {
    DependsOn: Match.arrayWith([machine, policy].sort()),
    Properties: { ServiceTimeout: 2700 },
  });
});

test('adding the first or removing the last such provider leaves the responder unchanged, as pending Deletes need it', () => {
  const synthesizeResponder = (time?: Duration) => {
    const stack = aStack();
    new ResourceProvider(stack, 'Provider', { handler: aHandler(), totalTimeout: time });
    return Object.entries(Template.fromStack(stack).toJSON().Resources).filter(([id]) =>
      /^CustomResourceKitResponder(?:Function|Role)/.test(id),
    );
  };

  expect(synthesizeResponder(totalTimeout)).toEqual(synthesizeResponder());
});

test.each([
  [
    'a totalTimeout longer than CloudFormation waits',
    { totalTimeout: Duration.hours(2) },
    /^Stack\/Provider: totalTimeout .*1 hour.*2 hours/,
  ],
  [
    "a totalTimeout shorter than the function's timeout",
    { timeout: Duration.minutes(5), totalTimeout: Duration.minutes(4) },
    /^Stack\/Provider: totalTimeout .*5 minutes.*4 minutes/,
  ],
  [
    'a totalTimeout together with a serviceTimeout',
    { totalTimeout, serviceTimeout: totalTimeout },
    "Provider: serviceTimeout cannot be combined with totalTimeout, which also sets the resources' " +
      'ServiceTimeout. Remove one of them.',
  ],
])('%s is rejected', (_case, times, message) => {
  expect(() => new ResourceProvider(aStack(), 'Provider', { handler: aHandler(), ...times })).toThrow(message);
});

test('a customer managed key encrypts the executions, and the state machine and responder can use it', () => {
  const stack = aStack();
  const executionKey = new kms.Key(stack, 'Key');
  new ResourceProvider(stack, 'First', { handler: aHandler(), totalTimeout, executionKey });
  new ResourceProvider(stack, 'Second', { handler: aHandler(), totalTimeout });
  const template = Template.fromStack(stack);
  const KmsKeyId = stack.resolve(executionKey.keyArn);
  const statement = JSON.stringify({
    Action: ['kms:Decrypt', 'kms:GenerateDataKey'],
    Effect: 'Allow',
    Resource: KmsKeyId,
  });

  template.hasResourceProperties('AWS::StepFunctions::StateMachine', {
    EncryptionConfiguration: { Type: 'CUSTOMER_MANAGED_KMS_KEY', KmsKeyId },
  });
  const holders = Object.entries(template.toJSON().Resources)
    .filter(([, resource]) => JSON.stringify(resource).includes(statement))
    .map(([id]) => id);
  expect(holders).toEqual([
    expect.stringMatching(/^FirstExecutionKeyPolicy/),
    expect.stringMatching(/StateMachineRoleDefaultPolicy/),
  ]);
  expect(
    () =>
      new ResourceProvider(stack, 'Third', {
        handler: aHandler(),
        totalTimeout,
        executionKey: new kms.Key(stack, 'Other'),
      }),
  ).toThrow(
    'Third: executionKey is Stack/Other, but another provider in this stack uses Stack/Key. The providers ' +
      'share one state machine, so pass the same key to both.',
  );
  expect(() => new ResourceProvider(stack, 'Fourth', { handler: aHandler(), executionKey })).toThrow(
    'Fourth: executionKey requires totalTimeout. Set both, or remove the key.',
  );
});

describe('a secret property', () => {
  function addCluster(stack: Stack, provider: ResourceProvider | RelayProvider, noEcho = true): void {
    const { valueAsString: password } = new CfnParameter(stack.nestedStackParent ?? stack, 'Password', { noEcho });
    const properties = { admin: { password }, name: 'shop' };
    new TypedCustomResource(stack, 'Cluster', { provider, resourceType: 'Custom::Cluster', properties });
  }

  const addProvider = (stack: Stack, props = {}, id = 'Provider') =>
    new ResourceProvider(stack, id, { handler: aHandler(), totalTimeout, ...props });
  const withKey = (stack: Stack) => ({ executionKey: new kms.Key(stack, 'Key') });

  const listErrors = (stack: Stack): unknown[] =>
    Annotations.fromStack(stack)
      .findError('*', Match.stringLikeRegexp('secretInExecution'))
      .map(({ entry }) => entry.data);

  test('of a polled resource is an error', () => {
    const stack = aStack();
    addCluster(stack, addProvider(stack));

    expect(listErrors(stack)).toEqual([
      expect.stringContaining(
        'properties.admin contains a secret, which Step Functions would store for 90 days. ' +
          "Set the provider's executionKey, or pass a secret's ARN. Rotate a deployed secret.",
      ),
    ]);
  });

  test('is an error with a relayed function', () => {
    const stack = aStack();
    addCluster(stack, new RelayProvider(stack, 'Relay', { handler: aFunction(stack), totalTimeout }));

    expect(listErrors(stack)).toHaveLength(1);
  });

  test("is an error in a nested stack, whose state machine lacks the parent's key", () => {
    const stack = aStack();
    addProvider(stack, withKey(stack));
    const nested = new NestedStack(stack, 'Nested');
    addCluster(nested, addProvider(nested));

    expect(listErrors(stack)).toHaveLength(1);
  });

  test.each<[string, (stack: Stack) => void]>([
    ['its provider has a key', (stack) => addCluster(stack, addProvider(stack, withKey(stack)))],
    [
      'a later provider has a key',
      (stack) => {
        addCluster(stack, addProvider(stack));
        addProvider(stack, withKey(stack), 'Later');
      },
    ],
    [
      'only another provider polls',
      (stack) => {
        addProvider(stack, {}, 'Other');
        addCluster(stack, addProvider(stack, { totalTimeout: undefined }));
      },
    ],
    ['the value is no secret, like an ARN', (stack) => addCluster(stack, addProvider(stack), false)],
  ])('is accepted if %s', (_, declare) => {
    const stack = aStack();
    declare(stack);

    expect(listErrors(stack)).toEqual([]);
  });
});
