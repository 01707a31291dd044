/** DescribeStacks can return a stack as it was before the request that has just been accepted. */
import type { RequestListener } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Account } from './account';
import { withServedAccount } from './served-account';

/** A stack's status, and the day of its last update. Undefined if it does not exist. */
type State = readonly [status: string, day: number] | undefined;

const MISSING =
  '<ErrorResponse><Error><Code>ValidationError</Code><Message>Stack does not exist</Message></Error></ErrorResponse>';

/** An account whose DescribeStacks returns these states and then stays at the last, and which accepts every other request. */
async function withStates<Result>(
  states: readonly State[],
  work: (account: Account) => Promise<Result>,
): Promise<Result> {
  const remaining = [...states];
  const respond: RequestListener = async (request, response) => {
    const action = new URLSearchParams(await text(request)).get('Action');
    if (action !== 'DescribeStacks') return response.end(`<${action}Response><${action}Result/></${action}Response>`);

    const state = remaining.length > 1 ? remaining.shift() : remaining[0];
    if (state === undefined) return response.writeHead(400).end(MISSING);
    const stack = `<StackStatus>${state[0]}</StackStatus><LastUpdatedTime>2027-01-0${state[1]}T00:00:00Z</LastUpdatedTime>`;
    const result = `<DescribeStacksResult><Stacks><member>${stack}</member></Stacks></DescribeStacksResult>`;
    return response.end(`<DescribeStacksResponse>${result}</DescribeStacksResponse>`);
  };
  return withServedAccount(respond, work);
}

const UPDATED: State = ['UPDATE_COMPLETE', 1];

test.each<[string, State[], State]>([
  ['a creation', [undefined, undefined], ['CREATE_COMPLETE', 1]],
  ['an update that fails', [UPDATED, UPDATED], ['UPDATE_ROLLBACK_COMPLETE', 2]],
  ['an update that ends as the last one did', [UPDATED, UPDATED], ['UPDATE_COMPLETE', 2]],
  ['an update after a stale status', [['UPDATE_IN_PROGRESS', 1], UPDATED], ['UPDATE_ROLLBACK_COMPLETE', 2]],
  ['an update that had already shown', [UPDATED, ['UPDATE_IN_PROGRESS', 2], UPDATED], ['UPDATE_COMPLETE', 2]],
])('a stale status is not the result of %s', async (_operation, earlier, result) => {
  const stack = await withStates([...earlier, result], async (account) => account.deploy('shop', '{}'));

  expect([stack.StackStatus, stack.LastUpdatedTime?.getUTCDate()]).toEqual(result);
});

test('an update that never shows fails', async () => {
  const deployed = withStates([UPDATED], async (account) => account.deploy('shop', '{}'));

  await expect(deployed).rejects.toThrow('Gave up waiting for the update of shop to show.');
});

test('a rollback that fails again is reported', async () => {
  const states: State[] = [['UPDATE_ROLLBACK_FAILED', 1]];

  const status = await withStates(states, async (account) => account.continueRollback('shop', []));

  expect(status).toBe('UPDATE_ROLLBACK_FAILED');
});

test('a stale status is not the result of a continued rollback', async () => {
  const stuck: State = ['UPDATE_ROLLBACK_FAILED', 1];
  const states: State[] = [stuck, UPDATED, ['UPDATE_ROLLBACK_COMPLETE', 1]];

  const status = await withStates(states, async (account) => account.continueRollback('shop', []));

  expect(status).toBe('UPDATE_ROLLBACK_COMPLETE');
});

test('a stale status does not fail a deletion', async () => {
  const deleted = withStates([UPDATED, UPDATED, ['CREATE_COMPLETE', 1], undefined], async (account) =>
    account.deleteStack('shop'),
  );

  await expect(deleted).resolves.toBeUndefined();
});
