/** A resource with only `onRead`. */
import { aResource, secret, useSimulatedAws } from './support';
import { succeeded, type LocalResource } from '../../../local';

const aws = useSimulatedAws();

const aLookup = (release: string, more: object = {}) => ({
  identity: [],
  rerunOn: [release],
  read: { ...secret('DescribeSecret'), path: 'ARN', outputPaths: ['ARN'] },
  ...more,
});

type Result = Pick<Awaited<ReturnType<LocalResource['update']>>, 'logs'>;

const listWarnings = (...results: (Result | undefined)[]): string[] =>
  results
    .flatMap((result) => result?.logs ?? [])
    .filter(({ level }) => /^warn$/i.test(String(level)))
    .map(({ message }) => String(message));

/** @param status that of the stack; CloudFormation cannot be asked without one */
function respond(source: object, status?: string): void {
  const stacks = status === undefined ? { error: 'ValidationError' } : { Stacks: { member: { StackStatus: status } } };
  aws.respond = ({ action }) => (action === 'DescribeStacks' ? stacks : source);
}

async function aDeployedLookup(more?: object): Promise<LocalResource> {
  const resource = aResource();
  respond({ ARN: 'arn:db' });
  succeeded(await resource.create(aLookup('1', more)));
  return resource;
}

const GONE = { error: 'ResourceNotFoundException' };

test.each([
  ['is not found', GONE, 'ResourceNotFoundException'],
  ['is an invalid parameter', { error: 'InvalidParameterException' }, 'InvalidParameterException'],
  ['is missing from the response', {}, 'cannot find the thing'],
  ['has outgrown a response', { ARN: 'a'.repeat(5000) }, 'the limit is 4096'],
])('if the source %s, the refresh fails, and its rollback succeeds without outputs', async (_name, source, cause) => {
  const resource = await aDeployedLookup();
  respond(source);

  const { status, reason, rollback } = await resource.update(aLookup('2'));

  expect([status, reason]).toEqual(['FAILED', expect.stringContaining(cause)]);
  expect([rollback?.status, rollback?.outputs]).toEqual(['SUCCESS', {}]);
  expect(listWarnings(rollback)).toContainEqual(expect.stringMatching(`without outputs.*${cause}.*rerunOn`));
});

test.each([
  ['UPDATE_ROLLBACK_IN_PROGRESS', 'SUCCESS'],
  ['UPDATE_IN_PROGRESS', 'FAILED'],
])('an Update goes by the status of the stack: in %s, %s', async (stackStatus, status) => {
  const resource = await aDeployedLookup();
  respond(GONE, stackStatus);

  expect(await resource.update(aLookup('2'))).toMatchObject({ status });
});

test('the retry of a failed refresh fails again', async () => {
  const resource = await aDeployedLookup();
  respond(GONE);
  await resource.update(aLookup('2'));

  expect(await resource.update(aLookup('2'))).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
});

test('a deployment that reverses a rollback without outputs is not taken for a rollback', async () => {
  const resource = await aDeployedLookup();
  respond(GONE, 'UPDATE_ROLLBACK_IN_PROGRESS');
  succeeded(await resource.update(aLookup('0')));
  respond(GONE);

  expect(await resource.update(aLookup('1'))).toMatchObject({ status: 'FAILED' });
});

test('a resource that changes something still fails a rollback whose onRead fails', async () => {
  const more = { update: secret('RotateSecret') };
  const resource = await aDeployedLookup(more);
  aws.respond = ({ action }) => (action === 'DescribeSecret' ? { error: 'InvalidParameterException' } : {});

  expect(await resource.update(aLookup('2', more))).toMatchObject({ status: 'FAILED', rollback: { status: 'FAILED' } });
});

describe.each([
  ['a missing source', GONE],
  ['a value that is too large', { ARN: 'a'.repeat(5000) }],
])('nothing is called an orphan after %s', (_name, source) => {
  const ORPHAN = /orphan|not deleted|retained/i;

  test('in a creation', async () => {
    respond(source);

    const result = await aResource().create(aLookup('1'));

    expect(result.status).toBe('FAILED');
    expect([result.reason, ...listWarnings(result, result.rollback)].join()).not.toMatch(ORPHAN);
  });

  test('for a new identity', async () => {
    const resource = await aDeployedLookup({ identity: ['blue'] });
    respond(source);

    const result = await resource.update(aLookup('1', { identity: ['green'] }));

    expect(result).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
    expect([result.reason, ...listWarnings(result, result.rollback)].join()).not.toMatch(ORPHAN);
  });
});
