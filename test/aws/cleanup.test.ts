import type { RequestListener } from 'node:http';
import { DescribeStackResourcesCommand, type StackEvent } from '@aws-sdk/client-cloudformation';
import { type Account, STACK_TYPE, useOnly } from './account';
import { cleanUp, findLeftovers, type Leftover, splitRunsByAge } from './cleanup';
import { withServedAccount } from './served-account';
import { type Part, playSession } from './session';

const RUN = 'resource-kit-test-1a2b3c';

beforeAll(() => {
  for (const method of ['log', 'error'] as const) jest.spyOn(console, method).mockImplementation(() => undefined);
});

/** An account that lists these stacks and the run's bucket, and rejects each request to the bucket with this error. */
async function withAccount<Result>(
  { stacks = '', status = 404, code = 'NoSuchBucket' },
  work: (account: Account) => Promise<Result>,
): Promise<Result> {
  const described = `<DescribeStacksResult><Stacks>${stacks}</Stacks></DescribeStacksResult>`;
  const respond: RequestListener = ({ method, url = '', headers }, response) => {
    if (headers['x-amz-target'] !== undefined) response.end('{}');
    else if (method === 'POST') response.end(`<DescribeStacksResponse>${described}</DescribeStacksResponse>`);
    else if (url.startsWith(`/${RUN}`)) response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    else response.end(`<Result><Buckets><Bucket><Name>${RUN}</Name></Bucket></Buckets></Result>`);
  };
  return withServedAccount(respond, work);
}

test('a deleted bucket that S3 still lists is not left over', async () => {
  expect(await withAccount({}, async (account) => cleanUp(account, RUN))).toMatchObject({ result: 'passed' });
});

test('a bucket that cannot be deleted fails the cleanup', async () => {
  const verdict = await withAccount({ status: 403, code: 'AccessDenied' }, async (account) => cleanUp(account, RUN));

  expect(verdict).toMatchObject({ result: 'FAILED', note: expect.stringContaining(`${RUN}: AccessDenied`) });
});

test("the leftovers are the run's own stacks, without those that their parents delete", async () => {
  const stacks = [
    [`${RUN}-root`],
    [`${RUN}-root-Nested`, `${RUN}-root`],
    [`${RUN}-gone-Nested`, `${RUN}-gone`],
    [`${RUN}d`],
    ['resource-kit-test-ffffff-root'],
  ].map(([name, parent]) => {
    const parentId = parent === undefined ? '' : `<ParentId>id of ${parent}</ParentId>`;
    return `<member><StackName>${name}</StackName><StackId>id of ${name}</StackId>${parentId}</member>`;
  });

  const found = await withAccount({ stacks: stacks.join('') }, async (account) => findLeftovers(account, RUN));

  expect(found.map(({ name }) => name)).toEqual([`${RUN}-root`, `${RUN}-gone-Nested`, RUN]);
});

test('a stack that is stuck on a nested one is deleted after that, without its stuck custom resource', async () => {
  const root = `${RUN}-root`;
  const stuck: Record<string, object> = {
    [root]: { LogicalResourceId: 'Nested', ResourceType: STACK_TYPE, PhysicalResourceId: 'nested' },
    nested: { LogicalResourceId: 'Thing', ResourceType: 'Custom::Thing' },
  };

  const deletions = await withAccount({}, async (account) => {
    const deleteStack = jest.spyOn(account, 'deleteStack').mockResolvedValue();
    jest.spyOn(account.cloudFormation, 'send').mockImplementation(async (command: unknown) => {
      if (command instanceof DescribeStackResourcesCommand) {
        return { StackResources: [{ ...stuck[command.input.StackName ?? ''], ResourceStatus: 'DELETE_FAILED' }] };
      }
      const Stacks = [{ StackName: root, StackId: root, StackStatus: 'DELETE_FAILED' }];
      return { Stacks: deleteStack.mock.calls.length < 2 ? Stacks : [] };
    });
    await cleanUp(account, RUN);
    return deleteStack.mock.calls;
  });

  expect(deletions).toEqual([
    ['nested', { RetainResources: ['Thing'] }],
    [root, { RetainResources: [] }],
  ]);
});

test.each([
  [true, 'FAILED'],
  [false, 'passed'],
])(
  'after a failed Delete that CloudFormation has ignored, a part with usesLibrary: %s is %s',
  async (usesLibrary, result) => {
    const play: Part['play'] = async () => ({ id: 'it', result: 'passed', note: '' });
    const part: Part = { id: 'it', group: 'cases', minutes: 1, cents: 1, usesLibrary, play };
    const event: StackEvent = {
      StackId: undefined,
      StackName: undefined,
      EventId: undefined,
      Timestamp: undefined,
      LogicalResourceId: 'Thing',
      ResourceType: 'Custom::Thing',
      ResourceStatus: 'DELETE_FAILED',
    };

    const [verdict] = await withAccount({}, async (account) => {
      jest.spyOn(account, 'createBucket').mockResolvedValue();
      jest.spyOn(account, 'allEvents').mockResolvedValueOnce([event]);
      return playSession([part], { account, run: RUN, folder: '', keep: false });
    });

    expect(verdict).toMatchObject({ id: 'it', result });
  },
);

test('a run is old only if all of its leftovers are known to be older than a day', () => {
  const hours = { old: [25, 48], running: [1], mixed: [48, 23], unknown: [48, undefined] };
  const leftovers = Object.entries(hours).flatMap(([run, ages]) =>
    ages.map((age): Leftover => ({ kind: 'stack', name: run, run, createdAt: age && -age * 3_600_000 })),
  );

  expect(splitRunsByAge(leftovers, 0)).toEqual({ old: ['old'], recent: ['running', 'mixed', 'unknown'] });
});

test.each(['', 'localhost:4566'])('the endpoint "%s" is rejected, because clients could not use it', (endpoint) => {
  expect(() => useOnly(endpoint)).toThrow(`--endpoint must be an HTTP or HTTPS URL, but is "${endpoint}".`);
});
