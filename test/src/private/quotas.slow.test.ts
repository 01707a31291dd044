/** Anything that exceeds an AWS size quota fails synthesis, with an error that explains the fix. */
import { Duration, Fn, Lazy, Stack } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { toRecord } from '../../../lambda/shared/values';
import {
  BucketObject,
  IResourceProvider,
  ObjectSource,
  ProviderTransport,
  RelayProvider,
  ResourceProvider,
  TypedCustomResource,
} from '../../../src';
import { aHandler, aProvider, aStack, captureMessage, removeTemporaryFolders, getResources, theOne } from '../support';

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
   * A payload contains the properties twice, 2 KB of other fields, and possibly 20 KB for a response or pending state.
   */
  const half = (carrier: number, reserved = 0) => (carrier - 2048 - reserved) / 2;

  const carriers: [string, (stack: Stack) => IResourceProvider, number, string][] = [
    ['Lambda', (stack) => aProvider(stack), half(1_048_576), "Lambda's event"],
    ['SNS', (stack) => aProvider(stack, { transport: ProviderTransport.snsTopic() }), half(262_144), 'an SNS message'],
    [
      'a state machine',
      (stack) => aProvider(stack, { totalTimeout: Duration.minutes(40) }),
      half(262_144, 20_480),
      'the input of a Step Functions execution',
    ],
    [
      'a VPC',
      (stack) => aProvider(stack, { vpc: new ec2.Vpc(stack, 'Vpc') }),
      half(262_144, 20_480),
      "Lambda's invocation record",
    ],
    ['a relay', (stack) => aRelay(stack), half(262_144, 20_480), "Lambda's invocation record"],
    [
      'an imported function',
      (stack) => imported(stack, 'arn:aws:lambda:eu-west-1:123456789012:function:things'),
      half(1_048_576),
      "Lambda's event",
    ],
    [
      'an imported topic',
      (stack) => imported(stack, 'arn:aws:sns:eu-west-1:123456789012:things'),
      half(262_144),
      'an SNS message',
    ],
  ];

  test.each(carriers)('sent through %s can fill an Update, but not exceed it', (_way, provide, limit, carrier) => {
    const overhead = '{"a":""}'.length;
    const declare = (length: number) => () => {
      const stack = aStack();
      aResource(stack, provide(stack), { a: 'é' + 'x'.repeat(length - 2) });
    };

    expect(declare(limit - overhead)).not.toThrow();
    expect(captureMessage(declare(limit - overhead + 1))).toBe(
      `Stack/Thing: The properties are ${limit + 1} bytes, but the limit is ${limit}, because old and new ` +
        `properties must both fit in ${carrier}. Store large values in an asset, and pass its location.`,
    );
  });

  test('count numbers and booleans as the strings that CloudFormation sends, plus their types', () => {
    const stack = aStack();
    const provider = aProvider(stack, { transport: ProviderTransport.snsTopic() });
    // `"true",` and `false,`
    const [limit, each] = [130_048, 7 + 6];

    expect(() => aResource(stack, provider, { flags: Array(9_990).fill(true) })).not.toThrow();
    expect(limit / each).toBeLessThan(10_020);
    expect(captureMessage(() => aResource(aStack(), provider, { flags: Array(10_020).fill(true) }))).toContain(
      '130048',
    );
  });

  test('count everything that is known during synthesis, even next to tokens', () => {
    const captureError = (late: unknown) => {
      const stack = aStack();
      aResource(stack, aProvider(stack, { transport: ProviderTransport.snsTopic() }), {
        late,
        flags: Array(9_000).fill(true),
      });
      return captureMessage(() => Template.fromStack(stack));
    };

    expect(captureError(Lazy.any({ produce: () => 'x'.repeat(20_000) }))).toContain('130048');
    expect(captureError(`${'x'.repeat(20_000)}${Fn.ref('AWS::Region')}`)).toContain('130048');
    expect(() => captureError(Fn.ref('AWS::Region'))).toThrow('expected an error, got none');
  });
});

describe('properties that the responder may not receive', () => {
  const LIMIT = 117 * 1024;
  const LARGE = 'x'.repeat(LIMIT);

  const listWarnings = (stack: Stack): string[] =>
    Annotations.fromStack(stack)
      .findWarning('*', Match.stringLikeRegexp('largeProperties'))
      .map(({ id, entry }) => `${id}: ${entry.data}`);

  function warn(a: unknown, provide: (stack: Stack) => IResourceProvider = aProvider): string[] {
    const stack = aStack();
    aResource(stack, provide(stack), { a });
    return listWarnings(stack);
  }

  test('get a warning from one byte above 117 KB', () => {
    const fitting = 'é'.repeat((LIMIT - '{"a":""}'.length) / 2);

    expect(warn(fitting)).toEqual([]);
    expect(warn(`${fitting}x`)).toEqual([
      '/Stack/Thing: The properties are 119809 bytes. Above 119808, the responder may not receive an Update in ' +
        'which the function crashes, and the stack then waits until its ServiceTimeout. Store large values in an ' +
        'asset, and pass its location, as docs/recipes/rows-from-a-file.md shows. ' +
        '[ack: cdk-custom-resource-kit:largeProperties]',
    ]);
  });

  test.each<[string, (text: string) => unknown]>([
    ['a lazy value', (text) => Lazy.any({ produce: () => [{ text }] })],
    ['a string with a token', (text) => `${text}${Fn.ref('AWS::Region')}`],
    ['Fn::Sub', (text) => Fn.sub(`${text}\${AWS::Region}`)],
    ['a variable of Fn::Sub', (text) => Fn.sub('${half}${half}', { half: text.slice(text.length / 2) })],
    ['Fn::Base64', (text) => Fn.base64(text.slice(text.length / 4))],
    ['a branch of Fn::If', (text) => Fn.conditionIf('IsOn', text.slice(1000), { text })],
  ])('are counted in %s', (_, wrap) => {
    expect(warn(wrap(LARGE))).toHaveLength(1);
    expect(warn(wrap(LARGE.slice(200)))).toEqual([]);
  });

  test('are counted as an SNS event escapes them', () => {
    const words = Array(25_000).fill('a');

    expect(warn(words)).toEqual([]);
    expect(warn(words, (stack) => aProvider(stack, { transport: ProviderTransport.snsTopic() }))).toHaveLength(1);
  });

  test('get no warning if the provider is imported, because it may have no responder', () => {
    expect(warn(LARGE, (stack) => imported(stack, 'arn:aws:lambda:eu-west-1:123456789012:function:a'))).toEqual([]);
  });

  test("get no warning once a BucketObject's tokens are in an object of their own", () => {
    const warnOfObjects = (...values: object[]): string[] => {
      const stack = aStack();
      const bucket = new s3.Bucket(stack, 'Bucket');
      for (const [index, value] of values.entries()) {
        new BucketObject(stack, `Object${index}`, { bucket, key: `${index}.json`, source: ObjectSource.json(value) });
      }
      return listWarnings(stack);
    };
    const region = Fn.ref('AWS::Region');

    expect(warnOfObjects({ LARGE, region })).toEqual([expect.stringContaining('move the tokens to a small object')]);
    expect(warnOfObjects({ LARGE }, { region })).toEqual([]);
  });
});

describe('the environment', () => {
  const captureError = (length: number, declare: (provider: ResourceProvider) => void = () => undefined) => {
    const stack = aStack();
    declare(aProvider(stack, { environment: { LIST: 'x'.repeat(length), REGION: stack.region } }));
    return captureMessage(() => Template.fromStack(stack));
  };
  const limit = 4096 - '{"LIST":"","REGION":""}'.length;

  test('is at most 4 KB of JSON', () => {
    expect(() => captureError(limit)).toThrow('expected an error, got none');
    expect(captureError(limit + 1)).toContain(
      '[Stack/Provider/Function] The environment variables are 4097 bytes as JSON, but the limit is 4096. Store ' +
        'large values in S3 or SSM, and pass their location.',
    );
  });

  test('includes variables that are added later', () => {
    expect(captureError(limit, ({ handlerFunction }) => handlerFunction.addEnvironment('A', 'b'))).toContain('4104');
  });
});

describe('a function that runs for more than 15 minutes', () => {
  test.each<[string, (stack: Stack) => IResourceProvider, number]>([
    ['15 minutes', (stack) => aProvider(stack, { timeout: Duration.minutes(15) }), 1860],
    ['half an hour', (stack) => aProvider(stack, { timeout: Duration.minutes(30) }), 2760],
    ['more than CloudFormation waits', (stack) => aRelay(stack, Duration.minutes(90)), 3600],
  ])('gets a long enough ServiceTimeout: %s', (_name, provide, seconds) => {
    const stack = aStack();
    aResource(stack, provide(stack));

    expect(theOne(stack, 'Custom::Thing')[1].ServiceTimeout).toBe(seconds);
  });

  test('accepts the longest ServiceTimeout that CloudFormation allows', () => {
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

test("fifty polled providers stay within every role's quota, and each can be invoked", () => {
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
  const resources = Object.entries(getResources(stack));
  const roles = resources.filter(([, { Type }]) => Type === 'AWS::IAM::Role');
  /** Replaces each reference with a string as long as the longest function ARN. */
  const substitute = (document: unknown) =>
    JSON.stringify(document, (_key, part) =>
      toRecord(part)['Fn::GetAtt'] === undefined && toRecord(part).Ref === undefined ? part : 'x'.repeat(122),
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
      ...[Policies].flat().map((policy) => toRecord(policy).PolicyDocument),
    ];
    expect(documents.map((document) => substitute(document)).join('').length).toBeLessThanOrEqual(10_240);
  }
  const invocable = JSON.stringify(
    resources.filter(([id, { Type }]) => /PollPolicy|PollPermission/.test(id) && /Policy|Permission/.test(Type)),
  );
  const functions = resources.filter(([id, { Type }]) => Type === 'AWS::Lambda::Function' && id.startsWith('Provider'));
  expect(functions.filter(([id]) => !invocable.includes(`"${id}"`))).toEqual([]);
});
