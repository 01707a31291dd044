/** What AWS would refuse for its size is an error at synth, where the way out is told. */
import { Duration, Fn, Lazy, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { aHandler, aProvider, aStack, messageOf, removeTemporaryFolders, resourcesOf, theOne } from './support';
import { IResourceProvider, ProviderTransport, RelayProvider, ResourceProvider, TypedCustomResource } from '../../src';

afterAll(removeTemporaryFolders);

function aRelay(stack: Stack, timeout?: Duration): RelayProvider {
  const handler = new lambda.Function(stack, 'Function', {
    runtime: lambda.Runtime.PYTHON_3_13,
    handler: 'index.handler',
    code: lambda.Code.fromInline('-'),
    timeout,
  });
  return new RelayProvider(stack, 'Provider', { handler });
}

function imported(stack: Stack, serviceToken: string): IResourceProvider {
  return ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken });
}

const aResource = (stack: Stack, provider: IResourceProvider, properties: Record<string, unknown> = {}) =>
  new TypedCustomResource(stack, 'Thing', { provider, resourceType: 'Custom::Thing', properties });

describe('the properties of a request', () => {
  /**
   * Of what carries a request: twice the properties, 2 KB of other fields, and 20 KB of an answer or of what
   * is pending.
   */
  const half = (carrier: number, beside = 0) => (carrier - 2048 - beside) / 2;

  const carriers: [string, (stack: Stack) => IResourceProvider, number, string][] = [
    ['Lambda', (stack) => aProvider(stack), half(1_048_576), 'an event of Lambda'],
    [
      'SNS',
      (stack) => aProvider(stack, { transport: ProviderTransport.snsTopic() }),
      half(262_144),
      'a message of SNS',
    ],
    [
      'a state machine',
      (stack) => aProvider(stack, { totalTimeout: Duration.minutes(40) }),
      half(262_144, 20_480),
      'an execution of Step Functions',
    ],
    [
      'a VPC',
      (stack) => aProvider(stack, { vpc: new ec2.Vpc(stack, 'Vpc') }),
      half(262_144, 20_480),
      'a record of Lambda, by which the answer comes back,',
    ],
    ['a relay', (stack) => aRelay(stack), half(262_144, 20_480), 'a record of Lambda, by which the answer comes back,'],
    [
      'a function from elsewhere',
      (stack) => imported(stack, 'arn:aws:lambda:eu-west-1:123456789012:function:things'),
      half(1_048_576),
      'an event of Lambda',
    ],
    [
      'a topic from elsewhere',
      (stack) => imported(stack, 'arn:aws:sns:eu-west-1:123456789012:things'),
      half(262_144),
      'a message of SNS',
    ],
  ];

  test.each(carriers)('by %s may fill it in an Update, and no more', (_way, provide, most, carrier) => {
    const overhead = '{"a":""}'.length;
    const declare = (length: number) => () => {
      const stack = aStack();
      aResource(stack, provide(stack), { a: 'é' + 'x'.repeat(length - 2) });
    };

    expect(declare(most - overhead)).not.toThrow();
    expect(messageOf(declare(most - overhead + 1))).toBe(
      `Stack/Thing: properties must be at most ${most} bytes, since ${carrier} holds them twice in an Update, got ${most + 1}; put large values into an asset and pass where it is`,
    );
  });

  test('numbers and booleans count as the text that CloudFormation makes of them, and with their types', () => {
    const stack = aStack();
    const provider = aProvider(stack, { transport: ProviderTransport.snsTopic() });
    // `"true",` and `false,`
    const [most, each] = [130_048, 7 + 6];

    expect(() => aResource(stack, provider, { flags: Array(9_990).fill(true) })).not.toThrow();
    expect(most / each).toBeLessThan(10_020);
    expect(messageOf(() => aResource(aStack(), provider, { flags: Array(10_020).fill(true) }))).toContain(
      'properties must be at most 130048 bytes',
    );
  });

  test('beside tokens, all that is known during synthesis counts', () => {
    const errorOf = (late: unknown) => {
      const stack = aStack();
      aResource(stack, aProvider(stack, { transport: ProviderTransport.snsTopic() }), {
        late,
        flags: Array(9_000).fill(true),
      });
      return messageOf(() => Template.fromStack(stack));
    };

    expect(errorOf(Lazy.any({ produce: () => 'x'.repeat(20_000) }))).toContain(
      'properties must be at most 130048 bytes',
    );
    expect(errorOf(`${'x'.repeat(20_000)}${Fn.ref('AWS::Region')}`)).toContain(
      'properties must be at most 130048 bytes',
    );
    expect(() => errorOf(Fn.ref('AWS::Region'))).toThrow('expected an error, got none');
  });
});

describe('the environment', () => {
  const errorOf = (length: number, declare: (provider: ResourceProvider) => void = () => undefined) => {
    const stack = aStack();
    declare(aProvider(stack, { environment: { LIST: 'x'.repeat(length), REGION: stack.region } }));
    return messageOf(() => Template.fromStack(stack));
  };
  const most = 4096 - '{"LIST":"","REGION":""}'.length;

  test('is at most 4 KB of JSON', () => {
    expect(() => errorOf(most)).toThrow('expected an error, got none');
    expect(errorOf(most + 1)).toContain(
      '[Stack/Provider/Function] environment must be at most 4096 bytes as JSON, got 4097; pass where large values are',
    );
  });

  test('counts with the variables that others have added', () => {
    expect(errorOf(most, ({ handlerFunction }) => handlerFunction.addEnvironment('A', 'b'))).toContain('got 4104');
  });
});

describe('a function that runs for more than 15 minutes', () => {
  test.each<[string, (stack: Stack) => IResourceProvider, number]>([
    ['15 minutes', (stack) => aProvider(stack, { timeout: Duration.minutes(15) }), 1860],
    ['half an hour', (stack) => aProvider(stack, { timeout: Duration.minutes(30) }), 2760],
    ['more than CloudFormation waits', (stack) => aRelay(stack, Duration.minutes(90)), 3600],
  ])('has the time to: %s', (_name, provide, seconds) => {
    const stack = aStack();
    aResource(stack, provide(stack));

    expect(theOne(stack, 'Custom::Thing')[1].ServiceTimeout).toBe(seconds);
  });

  test('may be waited for as long as CloudFormation does', () => {
    const stack = aStack();

    expect(
      () =>
        new TypedCustomResource(stack, 'Thing', {
          provider: aRelay(stack, Duration.minutes(90)),
          resourceType: 'Custom::Thing',
          serviceTimeout: Duration.hours(1),
        }),
    ).not.toThrow();
  });
});

test('fifty polled providers leave room in every role, and each may be invoked', () => {
  const stack = aStack();
  const executionKey = new kms.Key(stack, 'Key');
  for (let index = 0; index < 50; index += 1) {
    const provider = new ResourceProvider(stack, `Provider${index}`, {
      handler: aHandler(),
      totalTimeout: Duration.minutes(40),
      executionKey,
      functionName: `${'f'.repeat(60)}${index}`,
    });
    new TypedCustomResource(stack, `Thing${index}`, { provider, resourceType: 'Custom::Thing' });
  }
  const resources = Object.entries(resourcesOf(stack));
  const roles = resources.filter(([, { Type }]) => Type === 'AWS::IAM::Role');
  /** As long as an ARN of a function can be. */
  const inPlace = (document: unknown) =>
    JSON.stringify(document, (_key, part) =>
      Object(part)['Fn::GetAtt'] === undefined && Object(part).Ref === undefined ? part : 'x'.repeat(122),
    );

  for (const [
    id,
    {
      Properties: { Policies = [] },
    },
  ] of roles) {
    const attached = resources.filter(
      ([, { Type, Properties }]) => Type === 'AWS::IAM::Policy' && JSON.stringify(Properties.Roles).includes(`"${id}"`),
    );
    const documents = [
      ...attached.map(([, { Properties }]) => Properties.PolicyDocument),
      ...[Policies].flat().map((policy) => Object(policy).PolicyDocument),
    ];
    expect(documents.map((document) => inPlace(document)).join('').length).toBeLessThanOrEqual(10_240);
  }
  const invocable = JSON.stringify(
    resources.filter(([id, { Type }]) => /PollPolicy|PollPermission/.test(id) && /Policy|Permission/.test(Type)),
  );
  const functions = resources.filter(([id, { Type }]) => Type === 'AWS::Lambda::Function' && id.startsWith('Provider'));
  expect(functions.filter(([id]) => !invocable.includes(`"${id}"`))).toEqual([]);
});
