import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { StackStatus } from '@aws-sdk/client-cloudformation';
import { aStackQuery } from './stack-query';
import { findPhase, readStackPhase } from '../../../lambda/shared/stack-phase';
import { getPort } from '../../support/port';

type Reply = (response: ServerResponse) => void;

const report =
  (status: string): Reply =>
  (response) => {
    const result = `<DescribeStacksResult><Stacks><member><StackStatus>${status}</StackStatus></member></Stacks></DescribeStacksResult>`;
    response.end(`<DescribeStacksResponse>${result}</DescribeStacksResponse>`);
  };
const fail =
  (status: number, code: string, message = code): Reply =>
  (response) =>
    response
      .writeHead(status)
      .end(`<ErrorResponse><Error><Code>${code}</Code><Message>${message}</Message></Error></ErrorResponse>`);

let replies: Reply[];
const server = createServer((_, response) => replies.shift()?.(response));
const environment = { ...process.env };

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  Object.assign(process.env, {
    ...{ AWS_REGION: 'eu-west-1', AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' },
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_ENDPOINT_URL_CLOUDFORMATION: `http://127.0.0.1:${getPort(server)}`,
  });
});
afterAll(() => {
  process.env = environment;
  server.close().closeAllConnections();
});

test("every status in the SDK's model has a phase", () => {
  expect(Object.values(StackStatus).filter((status) => findPhase(status) === undefined)).toEqual([]);
});

test('one file in lambda/ names stack statuses or asks for them', () => {
  const folder = join(__dirname, '../../../lambda');
  const naming =
    /\b(?:CREATE|UPDATE|DELETE|IMPORT|ROLLBACK)_(?:IN_PROGRESS|COMPLETE|FAILED|ROLLBACK)|StackStatus|client-cloudformation/;

  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.ts') && naming.test(readFileSync(join(folder, file), 'utf8')),
  );

  expect(files).toEqual([join('shared', 'stack-phase.ts')]);
});

test.each([
  ['throttled', fail(400, 'Throttling')],
  ['denied, as while a policy propagates', fail(403, 'AccessDenied')],
  ['interrupted', (response: ServerResponse) => void response.destroy()],
])('a query that is %s is retried', async (_, failure) => {
  replies = [failure, report('UPDATE_ROLLBACK_IN_PROGRESS')];

  expect(await readStackPhase(aStackQuery())).toBe('rolling-back');
});

describe('throttling that outlasts the retries of the SDK', () => {
  const throttle = (count: number): Reply[] => Array(count).fill(fail(400, 'Throttling'));
  // The SDK multiplies its pauses by a random number.
  beforeEach(() => jest.spyOn(Math, 'random').mockReturnValue(0));
  afterEach(() => jest.restoreAllMocks());

  test('is waited out', async () => {
    replies = [...throttle(13), report('UPDATE_IN_PROGRESS')];

    expect(await readStackPhase(aStackQuery())).toBe('deploying');
  });

  test('leaves the caller half of its time', async () => {
    replies = throttle(100);
    let time = 0;
    const query = aStackQuery({ deadline: new Date(60_000), now: () => time, sleep: async (ms) => void (time += ms) });

    await expect(readStackPhase(query)).rejects.toThrow('Throttling');
    expect(time).toBe(15_000);
  });
});

test('an explicit deny is not retried', async () => {
  replies = [fail(403, 'AccessDenied', 'an explicit deny'), report('UPDATE_IN_PROGRESS')];

  await expect(readStackPhase(aStackQuery())).rejects.toThrow('an explicit deny');
});

test('a query that gets no response ends before the deadline', async () => {
  replies = [];
  const query = aStackQuery({ deadline: new Date(Date.now() + 600), now: () => query.deadline.getTime() - 600 });

  await expect(readStackPhase(query)).rejects.toThrow('CloudFormation did not respond in time');
});

test('an unknown status is not taken for any phase', async () => {
  replies = [report('REFACTOR_IN_PROGRESS')];

  await expect(readStackPhase(aStackQuery())).rejects.toThrow('unknown stack status REFACTOR_IN_PROGRESS');
});
