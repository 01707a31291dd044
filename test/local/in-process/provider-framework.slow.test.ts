import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { compileFunction } from 'node:vm';
import { Event, put } from './plain-handler';
import { checkHandler, LocalResource, LocalResourceResult, ProviderHandlers } from '../../../local';

type Handler = (event: Event & Record<string, unknown>) => unknown;
type Handlers = { readonly onEvent: Handler; readonly isComplete?: Handler };

const FRAMEWORK = join(dirname(require.resolve('aws-cdk-lib')), 'custom-resources/lib/provider-framework/runtime');

/** Runs aws-cdk-lib's own framework, with its calls to Lambda, Step Functions and S3 replaced. */
function withRealFramework(handlers: Handlers) {
  const env = {
    USER_ON_EVENT_FUNCTION_ARN: 'onEvent',
    USER_IS_COMPLETE_FUNCTION_ARN: handlers.isComplete && 'isComplete',
    WAITER_STATE_MACHINE_ARN: 'waiter',
  };
  return async (event: Event): Promise<void> => {
    const outbound = {
      httpRequest: async (_: unknown, body: string) => put(event, body),
      invokeFunction: async ({ FunctionName, Payload }: { FunctionName: keyof Handlers; Payload: string }) => {
        try {
          return { Payload: JSON.stringify(await handlers[FunctionName]?.(JSON.parse(Payload))) };
        } catch (error) {
          return { FunctionError: 'Unhandled', Payload: JSON.stringify({ errorMessage: String(error) }) };
        }
      },
      startExecution: async ({ input }: { input: string }): Promise<void> =>
        framework.isComplete(JSON.parse(input)).catch(async () => outbound.startExecution({ input })),
    };
    const load = (name: string) => {
      if (name === './outbound') return outbound;
      if (!name.startsWith('.')) return jest.requireActual(name);
      const module = { exports: {} };
      // By its file name, Node.js knows that the deprecated calls are a package's.
      const filename = join(FRAMEWORK, `${name}.js`);
      const source = readFileSync(filename, 'utf8');
      const run = compileFunction(source, ['module', 'exports', 'require', 'process', 'console'], { filename });
      run(module, module.exports, load, { env }, { log: () => undefined });
      return module.exports;
    };
    const framework = load('./framework');
    await framework.onEvent(event);
  };
}

const fail = (): never => {
  throw new Error('boom');
};
const named: Handler = ({ ResourceProperties: { Name } }) => ({ PhysicalResourceId: Name, Data: { A: 1, B: 1 } });

function everyThirdTime(): Handler {
  let count = 0;
  return ({ State }) => (++count % 3 === 0 ? { IsComplete: true, Data: { B: 2, State } } : { IsComplete: false });
}

test.each<[string, () => Handlers]>([
  ['returns nothing', () => ({ onEvent: () => undefined })],
  ['replaces its thing', () => ({ onEvent: named })],
  ['has secret outputs', () => ({ onEvent: () => ({ NoEcho: true, Data: { Key: 'k' } }) })],
  ['fails to create', () => ({ onEvent: fail })],
  ['fails to update', () => ({ onEvent: (event) => (event.ResourceProperties.Name === 'b' ? fail() : named(event)) })],
  ['changes the ID in a Delete', () => ({ onEvent: ({ RequestType }) => ({ PhysicalResourceId: RequestType }) })],
  [
    'passes state to isComplete',
    () => ({ onEvent: () => ({ Data: { A: 1, B: 1 }, State: 's' }), isComplete: everyThirdTime() }),
  ],
  ['fails in isComplete', () => ({ onEvent: named, isComplete: fail })],
  ['returns Data too early', () => ({ onEvent: named, isComplete: () => ({ IsComplete: false, Data: { A: 1 } }) })],
])("a handler that %s has the same lifecycle as under aws-cdk-lib's framework", async (_, createHandlers) => {
  const summarize = (result?: LocalResourceResult): unknown =>
    result && [
      ...[result.status, result.outputs, result.noEcho, result.replaced],
      result.physicalResourceId.replace(/^[\da-f-]{36}$/, 'a request ID'),
      ...[summarize(result.rollback), summarize(result.cleanup)],
    ];
  const play = async (resource: LocalResource) => {
    const created = await resource.create({ Name: 'a' });
    const later = created.status === 'SUCCESS' ? [await resource.update({ Name: 'b' }), await resource.delete()] : [];
    return [created, ...later].map(summarize);
  };

  const expected = await play(new LocalResource(withRealFramework(createHandlers())));

  expect(await play(new LocalResource(createHandlers()))).toEqual(expected);
});

test('properties arrive as strings, without their types', async () => {
  const onEvent = jest.fn();

  await new LocalResource({ onEvent }).create({ Size: 1 });

  expect(onEvent.mock.calls[0][0].ResourceProperties).toEqual({ ServiceToken: expect.any(String), Size: '1' });
});

test("the result has the handler's error and output", async () => {
  const onEvent = async () => process.stdout.write('hello\n') && fail();

  const result = await new LocalResource({ onEvent }).create();

  expect(result).toMatchObject({ error: { message: 'boom' }, logs: [{ message: 'hello' }] });
});

test('a handler may use a callback', async () => {
  const onEvent = (_event: unknown, _context: unknown, done: (error: null, result: object) => void) =>
    void setTimeout(done, 5, null, { PhysicalResourceId: 'late' });

  expect(await new LocalResource({ onEvent }).create()).toMatchObject({ physicalResourceId: 'late' });
});

test.each<[string, Handler]>([
  ['hangs', async () => new Promise(() => undefined)],
  ['exits', async () => process.exit(3)],
])('a Create that %s fails, and its Delete does not reach the handler', async (_, handler) => {
  const onEvent = jest.fn(handler);

  const result = await new LocalResource({ onEvent }, { timeout: 0.2 }).create();

  expect(result).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
  expect(onEvent).toHaveBeenCalledTimes(1);
});

test('a request that never completes times out with the ID from onEvent', async () => {
  const handlers = { onEvent: named, isComplete: () => ({ IsComplete: false }) };

  const result = await new LocalResource(handlers, { serviceTimeout: 60 }).create({ Name: 'a' });

  expect(result).toMatchObject({ physicalResourceId: 'a', reason: expect.stringContaining('Operation timed out') });
});

test('the check finds an ignored change, once the handler is passed as its error advises', async () => {
  const things = new Map<string, unknown>();
  const onEvent = async ({ RequestType, RequestId, PhysicalResourceId = RequestId, ResourceProperties }: Event) => {
    if (RequestType === 'Create') things.set(PhysicalResourceId, { size: ResourceProperties.Size });
    if (RequestType === 'Delete') things.delete(PhysicalResourceId);
    return { PhysicalResourceId };
  };
  const options = { examples: [{ Size: 1 }, { Size: 2 }], observe: (id: string) => things.get(id) };

  await expect(checkHandler(onEvent, options)).rejects.toThrow('pass it as { onEvent: handler }');
  const error = await checkHandler({ onEvent, isComplete: everyThirdTime() }, options).catch((thrown) => thrown);

  expect(error.result.broken).toContainEqual(expect.objectContaining({ rule: 'update' }));
  expect(error.result.passed).toEqual(expect.arrayContaining(['create', 'delete']));
}, 60_000);

test.each<[object, RegExp]>([
  [{ handler: fail }, /Got an object with \[handler\].*pass \{ onEvent, isComplete \}/],
  [{ onEvent: fail, isComplete: true }, /isComplete must be a function/],
  [{ onEvent: fail, isCompleteHandler: fail }, /Pass isCompleteHandler under the name isComplete/],
])('other objects are rejected: %j', (given, message) => {
  expect(() => new LocalResource(given as ProviderHandlers)).toThrow(message);
});
