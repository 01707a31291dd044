/** A wait that is shorter than the default timeout of a provider's function. */
import { CfnParameter, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IResourceProvider, RelayProvider, TypedCustomResource } from '../../../src';
import { aProvider, aStack, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

function addResource(provider: IResourceProvider, serviceTimeout?: Duration): void {
  new TypedCustomResource(Stack.of(provider), 'User', { provider, resourceType: 'Custom::User', serviceTimeout });
}

function readSeconds(stack: Stack): object {
  const [, { Timeout }] = theOne(stack, 'AWS::Lambda::Function', /^Provider/);
  const [, { ServiceTimeout }] = theOne(stack, 'Custom::User');
  return { Timeout, ServiceTimeout };
}

describe.each(['serviceTimeout', 'totalTimeout'])("a provider's %s", (name) => {
  test.each([
    ['shortens', 120, 120],
    ['never extends', 600, 300],
  ])('%s the default timeout', (_rule, ServiceTimeout, Timeout) => {
    const stack = aStack();

    addResource(aProvider(stack, { [name]: Duration.seconds(ServiceTimeout) }));

    expect(readSeconds(stack)).toEqual({ Timeout, ServiceTimeout });
  });

  test('leaves the default timeout if it is a token', () => {
    const stack = aStack();
    const wait = new CfnParameter(stack, 'Wait', { type: 'Number' });

    addResource(aProvider(stack, { [name]: Duration.seconds(wait.valueAsNumber) }));

    expect(readSeconds(stack)).toEqual({ Timeout: 300, ServiceTimeout: { Ref: 'Wait' } });
  });
});

describe("a resource's serviceTimeout", () => {
  test.each([
    [300, undefined],
    [120, Duration.minutes(2)],
  ])('may be below a default timeout of %i seconds, which stays for other resources', (Timeout, serviceTimeout) => {
    const stack = aStack();

    addResource(aProvider(stack, { serviceTimeout }), Duration.minutes(1));

    expect(readSeconds(stack)).toEqual({ Timeout, ServiceTimeout: 60 });
  });

  test('must not be below the 5 minutes of a relayed function, which has no deadline', () => {
    const stack = aStack();
    const handler = new lambda.Function(stack, 'Function', {
      code: lambda.Code.fromInline('exports.handler = async () => ({});'),
      handler: 'index.handler',
      runtime: lambda.Runtime.NODEJS_22_X,
      timeout: Duration.minutes(5),
    });
    const provider = new RelayProvider(stack, 'Provider', { handler });

    expect(() => addResource(provider, Duration.minutes(1))).toThrow(/^Stack\/User: serviceTimeout .*5 minutes/);
  });
});
