import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { StackStatus } from '@aws-sdk/client-cloudformation';
import { aStackQuery } from './stack-query';
import { findPhase, readRootPhase, readStackPhase } from '../../../lambda/shared/stack-phase';
import { respondToQuery } from '../../../local/cloudformation/stack/queries';
import { ScriptedCloud } from '../../local/support/scripted-cloud';
import { getPort } from '../../support/port';

type Reply = (response: ServerResponse) => void;

const report =
  (status: string, elements = ''): Reply =>
  (response) => {
    const result = `<DescribeStacksResult><Stacks><member><StackStatus>${status}</StackStatus>${elements}</member></Stacks></DescribeStacksResult>`;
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

describe('a status that does not fit the request', () => {
  const DELETING = [
    'DELETE_IN_PROGRESS',
    'ROLLBACK_IN_PROGRESS',
    'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS',
    'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS',
  ];
  const IN_PROGRESS = Object.values(StackStatus).filter((status) => status.endsWith('_IN_PROGRESS'));

  /** Its time passes only in the pauses. */
  function aDelete(availableMs = 900_000) {
    let time = 0;
    const clock = { now: () => time, sleep: async (ms: number) => void (time += ms) };
    return aStackQuery({ requestType: 'Delete', deadline: new Date(availableMs), ...clock });
  }

  test.each([
    ['Create', IN_PROGRESS],
    ['Update', IN_PROGRESS],
    ['Delete', DELETING],
  ])('is read again: a %s fits only %j', async (requestType, fitting) => {
    const believed: string[] = [];
    for (const status of Object.values(StackStatus)) {
      replies = [report(status), report('DELETE_IN_PROGRESS')];
      await readStackPhase(aStackQuery({ requestType }));
      if (replies.length > 0) believed.push(status);
    }

    expect(believed.sort()).toEqual([...fitting].sort());
  });

  test("is read again for a nested stack's root", async () => {
    const nested = report('DELETE_IN_PROGRESS', '<RootId>Root</RootId>');
    replies = [nested, report('UPDATE_COMPLETE'), report('DELETE_IN_PROGRESS')];

    expect(await readRootPhase(aDelete())).toBe('deleting');
  });

  test('counts after 15 seconds, which all queries of an invocation share', async () => {
    replies = Array(20).fill(report('UPDATE_IN_PROGRESS', '<RootId>Root</RootId>'));
    const [query, next] = [aDelete(), aDelete()];

    expect([await readStackPhase(query), await readRootPhase(query)]).toEqual(['deploying', 'deploying']);
    await readStackPhase(next);

    expect([query.now(), next.now()]).toEqual([15_000, 15_000]);
  });

  test('leaves the caller half of its time', async () => {
    replies = Array(20).fill(report('UPDATE_COMPLETE'));
    const query = aDelete(10_000);

    expect([await readStackPhase(query), query.now()]).toEqual(['stable', 3_000]);
  });

  test('counts at once if it comes from the simulator', async () => {
    const cloud = new ScriptedCloud();
    await cloud.deploy({ Resources: { Topic: { Type: 'AWS::SNS::Topic' } } });
    const xml = respondToQuery(new URLSearchParams({ Action: 'DescribeStacks', StackName: 'Demo' }), cloud.stacks);
    replies = [(response) => void response.end(xml)];
    const query = aDelete();

    expect([await readStackPhase(query), query.now()]).toEqual(['stable', 0]);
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
