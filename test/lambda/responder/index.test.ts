/** The responder as Lambda invokes it: its environment, its log, and what it exchanges with the state machine. */
import { handler } from '../../../lambda/responder';
import { NO_TOTAL_TIMEOUT } from '../../../lambda/responder/cause';
import { startExecution, type Execution } from '../../../lambda/responder/start-execution';
import { createLogger } from '../../../lambda/shared/logger';
import { Secrets } from '../../../lambda/shared/secrets';
import { SENDERS_FOREIGN, SENDERS_VARIABLE, STATE_MACHINE_VARIABLE } from '../../../src/wire';
import { startResponseServer, type ResponseServer } from '../../support/fakes/response-server';
import { aFailure, aSuccess } from '../../support/records';
import { aContext, aCreate, SERVICE_TOKEN, SIGNATURE } from '../../support/requests';
import { useSimulatedAws } from '../aws-call/support';

const RESPONDER_ARN = 'arn:aws:lambda:eu-west-1:123456789012:function:responder';
const STATE_MACHINE_ARN = 'arn:aws:states:eu-west-1:123456789012:stateMachine:polling';
const SUCCEEDED = { answer: { Status: 'SUCCESS', PhysicalResourceId: 'db-1' } };
const PENDING = { answer: { Status: 'PENDING', PhysicalResourceId: 'db-1', Pending: 'restoring' } };

const aws = useSimulatedAws();
let server: ResponseServer;
let output: string;
beforeAll(async () => {
  server = await startResponseServer();
});
afterAll(async () => server.close());
beforeEach(() => {
  server.clear();
  output = '';
  jest.spyOn(process.stdout, 'write').mockImplementation((line) => ((output += String(line)), true));
  jest.replaceProperty(process, 'env', { ...process.env, [STATE_MACHINE_VARIABLE]: STATE_MACHINE_ARN });
});
afterEach(() => jest.restoreAllMocks());

const create = (overrides: object = {}) => aCreate({ ResponseURL: server.url, ...overrides });
const invoke = async (event: unknown, remainingMs?: number) =>
  handler(event, { ...aContext(remainingMs), invokedFunctionArn: `${RESPONDER_ARN}:$LATEST` });

/** Reports a pending Create, and returns the input of the execution that the responder starts. */
async function startPolling(): Promise<Execution> {
  await invoke(aSuccess(create(), PENDING));
  return JSON.parse(aws.calls[0]?.parameters.input);
}

test('the log has a line for the response, without the signed URL', async () => {
  const request = create();

  await invoke(aFailure(request, 'Runtime.ImportModuleError', `no module for ${String(request.ResponseURL)}`));

  const lines: unknown[] = output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines).toContainEqual(expect.objectContaining({ message: 'responded', Status: 'FAILED' }));
  expect(output).not.toContain(SIGNATURE);
});

test("where other accounts may send requests, a host that is not CloudFormation's gets no response", async () => {
  process.env[SENDERS_VARIABLE] = SENDERS_FOREIGN;

  await invoke(aSuccess(create(), SUCCEEDED));

  expect(server.puts).toEqual([]);
});

test.each([
  ['an invocation', async () => aSuccess(create(), SUCCEEDED)],
  ['a poll', async () => ({ ...(await startPolling()), result: { Payload: SUCCEEDED } })],
])('in the last second before its own deadline, the responder does not retry the response of %s', async (_, report) => {
  server.reply(503, 200);

  await expect(invoke(await report(), 1_000)).rejects.toThrow('could not be delivered');

  expect(server.puts).toHaveLength(1);
});

describe('a pending request', () => {
  test('gets no response yet, and starts an execution that names both functions', async () => {
    const input = await startPolling();

    expect(server.puts).toEqual([]);
    expect(aws.calls).toMatchObject([{ action: 'StartExecution', parameters: { stateMachineArn: STATE_MACHINE_ARN } }]);
    expect(input).toMatchObject({
      functionArn: SERVICE_TOKEN,
      responderArn: RESPONDER_ARN,
      request: { Poll: { Pending: 'restoring', Attempt: 1 } },
    });
  });

  test('has the same execution if it is delivered twice, and another in a retried deployment', async () => {
    const request = create();

    for (const event of [request, request, { ...request, ResponseURL: server.url }]) {
      await invoke(aSuccess(event, PENDING));
    }

    const [first, duplicate, retried] = aws.calls.map(({ parameters }) => parameters.name);
    expect(duplicate).toBe(first);
    expect(retried).not.toBe(first);
  });

  test('has an execution name that Step Functions accepts, even with the longest logical ID', async () => {
    await invoke(aSuccess(create({ LogicalResourceId: 'A'.repeat(255) }), PENDING));

    expect(aws.calls[0]?.parameters.name).toMatch(/^[\w-]{1,80}$/);
  });

  test('is left to the execution that already exists', async () => {
    aws.respond = () => ({ error: 'ExecutionAlreadyExists' });

    await invoke(aSuccess(create(), PENDING));

    expect(aws.actions).toEqual(['StartExecution']);
    expect(server.puts).toEqual([]);
  });

  test('fails with its ID and the fix if the stack has no state machine', async () => {
    aws.respond = () => ({ error: 'StateMachineDoesNotExist' });

    await invoke(aSuccess(create(), PENDING));

    expect(server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: 'db-1',
      Reason: expect.stringContaining(NO_TOTAL_TIMEOUT),
    });
  });
});

test('a start that is denied is retried for 30 seconds while permissions propagate, and then fails with the cause', async () => {
  const input = await startPolling();
  aws.respond = () => ({ error: 'AccessDeniedException', message: 'not authorized' });
  const log = createLogger({ write: () => {}, secrets: new Secrets() });
  let sleptMs = 0;

  await expect(startExecution(input, { log, sleep: async (ms) => void (sleptMs += ms) })).rejects.toThrow(
    'not authorized',
  );

  expect(sleptMs).toBe(30_000);
});

describe('after a poll, the state machine gets', () => {
  const reportPoll = async (Payload: object) => invoke({ ...(await startPolling()), result: { Payload } });

  test('the next poll if the operation is still pending', async () => {
    expect(await reportPoll(PENDING)).toMatchObject({
      pauseSeconds: 5,
      functionArn: SERVICE_TOKEN,
      responderArn: RESPONDER_ARN,
      request: { Poll: { Attempt: 2 } },
    });
    expect(aws.actions).toEqual(['StartExecution']);
    expect(server.puts).toEqual([]);
  });

  test('nothing if the request has succeeded', async () => {
    expect(await reportPoll(SUCCEEDED)).toEqual({});
    expect(server.response.Status).toBe('SUCCESS');
  });

  test('the reason if the request has failed', async () => {
    const failed = { answer: { Status: 'FAILED', PhysicalResourceId: 'db-1', Reason: 'disk full' } };

    expect(await reportPoll(failed)).toEqual({ failure: 'disk full' });
    expect(server.response.Status).toBe('FAILED');
  });
});
