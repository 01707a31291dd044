/**
 * The template side of CloudFormation's protocol, row by row.
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-requesttypes.html
 */
import { Duration, Stack } from 'aws-cdk-lib';
import { OutputType, ProviderTransport, ResourceProvider, TypedCustomResource } from '../../../src';
import { anApp, aProvider, aStack, captureMessage, removeTemporaryFolders, getResources, theOne } from '../support';

afterAll(removeTemporaryFolders);

const ARN = 'arn:aws:lambda:eu-west-1:123456789012:function:users';

function readProperties(stack: Stack): Record<string, unknown> {
  return getResources(stack).User?.Properties ?? {};
}

describe('ServiceToken', () => {
  test('is required: every resource has the ARN of its provider', () => {
    const stack = aStack();
    const provider = aProvider(stack, { transport: ProviderTransport.lambdaFunction() });
    new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User' });

    expect(readProperties(stack).ServiceToken).toEqual({
      'Fn::GetAtt': [theOne(stack, 'AWS::Lambda::Function', /^Provider/)[0], 'Arn'],
    });
    expect(stack.resolve(provider.serviceToken)).toEqual(readProperties(stack).ServiceToken);
  });

  test("must be in the stack's region", () => {
    const stack = new Stack(anApp(), 'Stack', { env: { region: 'us-east-1' } });

    expect(
      captureMessage(() => ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken: ARN })),
    ).toMatch(/serviceToken .*us-east-1/);
  });

  test('is the ARN of an SNS topic or a Lambda function', () => {
    const stack = aStack();
    for (const arn of [ARN, 'arn:aws:sns:eu-west-1:123456789012:users']) {
      expect(() =>
        ResourceProvider.fromResourceProviderAttributes(stack, `Provider ${arn.split(':')[2]}`, { serviceToken: arn }),
      ).not.toThrow();
    }
    expect(() =>
      ResourceProvider.fromResourceProviderAttributes(stack, 'Queue', {
        serviceToken: 'arn:aws:sqs:eu-west-1:123456789012:users',
      }),
    ).toThrow();
  });
});

describe('ServiceTimeout', () => {
  const render = (serviceTimeout?: Duration) => {
    const stack = aStack();
    const provider = ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken: ARN });
    new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User', serviceTimeout });
    return readProperties(stack).ServiceTimeout;
  };

  test('is whole seconds as a number, from 1 to 3600', () => {
    expect(render(Duration.seconds(1))).toBe(1);
    expect(render(Duration.hours(1))).toBe(3600);
    expect(() => render(Duration.seconds(3601))).toThrow();
    expect(() => render(Duration.seconds(0))).toThrow();
    expect(() => render(Duration.millis(1500))).toThrow();
  });

  test('is never left to the default of an hour', () => {
    expect(render()).toBe(1860);
  });
});

test('all other properties reach the provider unchanged, and only PropertyTypes and OutputNames are added', () => {
  const stack = aStack();
  const properties = { Name: 'bob', ip_permissions: [{ 'from-port': 22 }], 'x.y': { Z: false } };
  const provider = ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken: ARN });
  new TypedCustomResource(stack, 'User', {
    provider,
    resourceType: 'Custom::User',
    properties,
    outputs: { arn: OutputType.STRING },
  });

  expect(readProperties(stack)).toEqual({
    ServiceToken: ARN,
    ServiceTimeout: 1860,
    ...properties,
    PropertyTypes: '{"ip_permissions":[{"from-port":0}],"x.y":{"Z":false}}',
    OutputNames: 'arn',
  });
});

describe('ResourceType', () => {
  test('is Custom::Name or the generic type, at most 60 characters', () => {
    const renderType = (resourceType: string) => {
      const stack = aStack();
      new TypedCustomResource(stack, 'User', {
        provider: ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken: ARN }),
        resourceType,
      });
      return getResources(stack).User?.Type;
    };
    const longest = `Custom::${'x'.repeat(52)}`;

    expect([
      renderType('Custom::A_b@c-9'),
      renderType(longest),
      renderType('AWS::CloudFormation::CustomResource'),
    ]).toEqual(['Custom::A_b@c-9', longest, 'AWS::CloudFormation::CustomResource']);
    for (const wrong of [`${longest}x`, 'Custom::a/b', 'AWS::CloudFormation::Stack']) {
      expect(() => renderType(wrong)).toThrow();
    }
  });
});
