/** The rollback of a call that has nothing to restore. */
import { succeeded, type LocalResource } from '../../../../local';
import { aResource, secret, useSimulatedAws } from '../support';

const aws = useSimulatedAws();

const ROLLING_BACK = 'UPDATE_ROLLBACK_IN_PROGRESS';
const DEPLOYING = 'UPDATE_IN_PROGRESS';

const rotate = secret('RotateSecret');
const lookUp = secret('DescribeSecret');
const waitFor = { ...lookUp, path: 'Name', values: ['ready'], failureValues: ['broken'] };
const READY = { Name: 'ready' };
const BROKEN = { Name: 'broken' };
const REJECTED = { error: 'InvalidRequestException' };

const aGate = (commit: string, calls: object) => ({ identity: [], rerunOn: [commit], ...calls });

/** @param status that of the stack; CloudFormation cannot be asked without one */
const describeStacks = (status?: string): object =>
  status === undefined ? { error: 'ValidationError' } : { Stacks: { member: { StackStatus: status } } };

function respond(response: object, status?: string): void {
  aws.respond = ({ action }) => (action === 'DescribeStacks' ? describeStacks(status) : response);
}

async function aDeployed(properties: object): Promise<LocalResource> {
  const resource = aResource();
  respond(READY);
  succeeded(await resource.create(properties));
  aws.calls.length = 0;
  return resource;
}

const invoke = { service: 'lambda', action: 'Invoke', parameters: { FunctionName: 'migrate' } };
const THROWN = { raw: '{"errorMessage":"Migration 7 failed."}', headers: { 'x-amz-function-error': 'Unhandled' } };

describe.each([
  ['a wait that sees a failure', { update: { ...rotate, waitFor } }, BROKEN, 'Name is "broken"'],
  ['expect', { update: { ...rotate, expect: [{ path: 'Name', values: ['ready'] }] } }, BROKEN, 'Name is "broken"'],
  ['an invoked function that throws', { update: invoke }, THROWN, 'Migration 7 failed.'],
  ['a rejected call', { update: rotate }, REJECTED, 'InvalidRequestException'],
  ['an onRead that sees a failure', { update: rotate, read: waitFor }, BROKEN, 'Name is "broken"'],
])('after %s', (_name, calls, failure, cause) => {
  test('a reported rollback sends the call, warns and succeeds', async () => {
    const resource = await aDeployed(aGate('2', calls));
    respond(failure, ROLLING_BACK);

    const { status, logs } = await resource.update(aGate('1', calls));

    expect(status).toBe('SUCCESS');
    expect(aws.actions[0]).not.toBe('DescribeStacks');
    expect(logs.map(({ message }) => message)).toContainEqual(expect.stringMatching(`nothing to restore.*${cause}`));
  });

  test.each([DEPLOYING, undefined])('the retry after such a rollback fails, if the status is %s', async (status) => {
    const resource = await aDeployed(aGate('2', calls));
    respond(failure, ROLLING_BACK);
    succeeded(await resource.update(aGate('1', calls)));
    respond(failure, status);

    const result = await resource.update(aGate('2', calls));

    expect([result.status, result.reason]).toEqual(['FAILED', expect.stringContaining(cause)]);
  });
});

test('the retry fails after a rollback that has found its thing gone', async () => {
  const calls = { update: rotate, delete: secret('DeleteSecret') };
  const resource = await aDeployed(aGate('2', calls));
  respond({ error: 'ResourceNotFoundException' }, ROLLING_BACK);
  succeeded(await resource.update(aGate('1', calls)));
  respond({ error: 'ResourceNotFoundException' }, DEPLOYING);

  expect(await resource.update(aGate('2', calls))).toMatchObject({ status: 'FAILED' });
});

test.each([
  ['the retry after a skipped rollback fails', DEPLOYING, 'FAILED'],
  ['that retry also fails if CloudFormation cannot be asked', undefined, 'FAILED'],
  ['the rollback of a cancelled Update succeeds', ROLLING_BACK, 'SUCCESS'],
])('after a call is rejected while the stack rolls back, %s', async (_name, stackStatus, status) => {
  const describeAs = (Description: string) => ({ update: secret('UpdateSecret', { SecretId: 'db', Description }) });
  const resource = await aDeployed(describeAs('one'));
  const statuses = [ROLLING_BACK, stackStatus];
  aws.respond = ({ action }) => (action === 'DescribeStacks' ? describeStacks(statuses.shift()) : REJECTED);

  const { rollback: reversal } = await resource.update(describeAs('two'));

  expect(reversal).toMatchObject({ status });
});

test("the execution environment's note does not count as a report", async () => {
  const calls = { update: invoke };
  const resource = await aDeployed(aGate('1', calls));
  respond(THROWN);

  expect(await resource.update(aGate('2', calls))).toMatchObject({ status: 'FAILED', rollback: { status: 'FAILED' } });
});

test('a gate that passes asks nothing', async () => {
  const calls = { update: { ...rotate, waitFor } };
  const resource = await aDeployed(aGate('1', calls));
  aws.respond = () => (aws.calls.length < 4 ? { Name: 'building' } : READY);

  succeeded(await resource.update(aGate('2', calls)));

  expect(aws.actions).toEqual(['RotateSecret', 'DescribeSecret', 'DescribeSecret', 'DescribeSecret']);
});

const forCommit = (action: string, commit: string) => ({ ...secret(action, { SecretId: commit }), waitFor });

test.each<[string, (commit: string) => object, string]>([
  ['only reads, and differs', (commit) => ({ update: forCommit('DescribeSecret', commit) }), 'SUCCESS'],
  [
    'only reads, and is an onCreate that returns outputs',
    (commit) => ({ create: forCommit('DescribeSecret', commit), outputPaths: ['Name'] }),
    'SUCCESS',
  ],
  ['writes, and differs', (commit) => ({ update: forCommit('RotateSecret', commit) }), 'FAILED'],
  ['has an onDelete', () => ({ update: { ...rotate, waitFor }, delete: secret('DeleteSecret') }), 'FAILED'],
])('a rollback whose call %s', async (_name, declare, status) => {
  const resource = await aDeployed(aGate('2', declare('2')));
  respond(BROKEN, ROLLING_BACK);

  expect(await resource.update(aGate('1', declare('1')))).toMatchObject({ status });
});

test('a replacement whose wait fails is never forgiven', async () => {
  const named = (name: string) => ({ identity: [name], update: { ...lookUp, waitFor } });
  const resource = await aDeployed(named('one'));
  respond(BROKEN, ROLLING_BACK);

  expect(await resource.update(named('two'))).toMatchObject({ status: 'FAILED' });
});

test('a forgiven rollback keeps the outputs of the last call that succeeded, and returns no unchecked value of onRead', async () => {
  const kept = { update: { ...rotate, waitFor }, outputPaths: ['Name'] };
  const read = { update: { ...rotate, waitFor }, read: { ...lookUp, outputPaths: ['Name'] } };
  const outputs = [];

  for (const calls of [kept, read]) {
    const resource = await aDeployed(aGate('2', calls));
    respond(BROKEN, ROLLING_BACK);
    outputs.push(succeeded(await resource.update(aGate('1', calls))).outputs);
  }

  expect(outputs).toEqual([{ Name: 'OUTPUT:UNCHANGED:' }, {}]);
});

describe.each([
  ['expect', (name: string) => ({ expect: [{ path: 'Name', values: [name] }] })],
  ['waitFor', (name: string) => ({ waitFor: { ...lookUp, path: 'Name', values: [name], pendingValues: [] } })],
])('a new %s', (_name, check) => {
  test.each(['create', 'update'])(
    'of a lookup in %s is checked, and rolls back without CloudFormation',
    async (step) => {
      const resource = await aDeployed({ identity: [], [step]: { ...lookUp, ...check('ready') } });

      const result = await resource.update({ identity: [], [step]: { ...lookUp, ...check('newer') } });

      expect(result).toMatchObject({
        reason: expect.stringContaining('expected newer'),
        rollback: { status: 'SUCCESS' },
      });
    },
  );

  test.each([
    ['in a rollback', lookUp, { ...lookUp, ...check('older') }, ['DescribeStacks']],
    ['for a call that writes', rotate, { ...rotate, ...check('newer') }, []],
    ['if it is removed', lookUp, lookUp, []],
    ['if it is the same', lookUp, { ...lookUp, ...check('ready') }, []],
  ])('sends nothing %s', async (_case, call, update, actions) => {
    const resource = await aDeployed({ identity: [], update: { ...call, ...check('ready') } });
    respond(READY, ROLLING_BACK);

    succeeded(await resource.update({ identity: [], update, deleteUnknown: true }));

    expect(aws.actions).toEqual(actions);
  });
});
