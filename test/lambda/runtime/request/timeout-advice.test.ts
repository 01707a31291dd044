/** Follows the advice after a timeout, with the limits that synthesis gives the function and the resource. */
import { Duration } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { ResourceProvider, TypedCustomResource, type ResourceProviderProps } from '../../../../src';
import { aHandler, aStack, removeTemporaryFolders } from '../../../src/support';
import { aContext, aCreate, aSignedUrl } from '../../../support/requests';
import { aRuntime } from '../../../support/runtime';

const WORK = Duration.minutes(2);
const SHORT = Duration.minutes(1);
const LONG = Duration.minutes(10);
const QUEUE_MS = 1_000;

afterEach(() => jest.useRealTimers());
afterAll(removeTemporaryFolders);

/** Returns the reason of a Create that takes two minutes, or `SUCCESS`. */
async function create(props: Partial<ResourceProviderProps>, serviceTimeout?: Duration): Promise<string> {
  const stack = aStack();
  const provider = new ResourceProvider(stack, 'Provider', { handler: aHandler(), functionName: 'slow', ...props });
  new TypedCustomResource(stack, 'Thing', { provider, resourceType: 'Custom::Thing', serviceTimeout });
  const template = Template.fromStack(stack);
  const [fn] = Object.values(template.findResources('AWS::Lambda::Function', { Properties: { FunctionName: 'slow' } }));
  const [resource] = Object.values(template.findResources('Custom::Thing'));

  let outcome = '';
  const put = async (_url: string, { body }: { readonly body: string }): Promise<number> => {
    const { Status, Reason } = JSON.parse(body);
    outcome = Status === 'SUCCESS' ? Status : Reason;
    return 200;
  };
  const work = async (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, WORK.toMilliseconds()));

  jest.useFakeTimers();
  const event = aCreate({
    ResponseURL: aSignedUrl('https://responses.invalid', Date.now() - QUEUE_MS),
    ResourceProperties: { ServiceTimeout: String(resource?.Properties.ServiceTimeout) },
  });
  const handled = aRuntime({ create: work }, { put }).handle(event, aContext(fn?.Properties.Timeout * 1000));
  await jest.advanceTimersByTimeAsync(LONG.toMilliseconds());
  await handled;
  jest.useRealTimers();
  return outcome;
}

describe.each(['serviceTimeout', 'totalTimeout'])("if the provider's short %s has set its timeout", (name) => {
  test('the reason advises increasing it, which is enough', async () => {
    expect(await create({ [name]: SHORT })).toContain("Increase the provider's serviceTimeout or totalTimeout");
    expect(await create({ [name]: LONG })).toBe('SUCCESS');
  });

  test('and the resource waits longer, the reason advises increasing it together with timeout', async () => {
    expect(await create({ [name]: SHORT }, LONG)).toContain(
      "Increase the provider's timeout, and any shorter serviceTimeout or totalTimeout.",
    );
    expect(await create({ [name]: LONG, timeout: LONG }, LONG)).toBe('SUCCESS');
  });
});

test("if timeout and the resource's own serviceTimeout are as short, the reason advises increasing those, too", async () => {
  expect(await create({ serviceTimeout: SHORT, timeout: SHORT }, SHORT)).toContain(
    "and its timeout or the resource's serviceTimeout if that is equally short",
  );
  expect(await create({ serviceTimeout: LONG, timeout: LONG }, LONG)).toBe('SUCCESS');
});
