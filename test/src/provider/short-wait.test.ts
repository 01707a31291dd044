/** With the default timeout, the runtime responds before a short wait of CloudFormation ends. */
import { Duration } from 'aws-cdk-lib';
import { TypedCustomResource } from '../../../src';
import { aContext, aCreate, aSignedUrl } from '../../support/requests';
import { aRuntime } from '../../support/runtime';
import { aProvider, aStack, removeTemporaryFolders, theOne } from '../support';

afterEach(() => void jest.useRealTimers());
afterAll(removeTemporaryFolders);

const WAIT = Duration.seconds(10);

/** Sends a Create to a method that hangs, on a fake clock. Returns the responses that arrive before `WAIT` ends. */
async function collectResponses(timeoutSeconds: number, ServiceTimeout: string): Promise<readonly unknown[]> {
  jest.useFakeTimers();
  const responses: unknown[] = [];
  const put = async (_url: string, { body }: { readonly body: string }) => {
    responses.push(JSON.parse(body));
    return 200;
  };
  const runtime = aRuntime({ create: async () => new Promise(() => {}) }, { put });
  const event = aCreate({
    ResponseURL: aSignedUrl('https://responses.invalid'),
    ResourceProperties: { ServiceTimeout },
  });

  void runtime.handle(event, aContext(timeoutSeconds * 1000));
  await jest.advanceTimersByTimeAsync(WAIT.toMilliseconds() - 1);

  return responses;
}

test.each([
  ["the provider's serviceTimeout", { serviceTimeout: WAIT }, {}],
  ["the provider's totalTimeout", { totalTimeout: WAIT }, {}],
  ["the resource's serviceTimeout", {}, { serviceTimeout: WAIT }],
])('a method that hangs fails with its own reason before %s ends', async (_name, ofProvider, ofResource) => {
  const stack = aStack();
  const provider = aProvider(stack, ofProvider);
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User', ...ofResource });
  const [, { Timeout }] = theOne(stack, 'AWS::Lambda::Function', /^Provider/);
  const [, { ServiceTimeout }] = theOne(stack, 'Custom::User');

  const responses = await collectResponses(Number(Timeout), String(ServiceTimeout));

  expect(responses).toMatchObject([
    { Status: 'FAILED', Reason: expect.stringMatching(/Create timed out after .*serviceTimeout/) },
  ]);
});
