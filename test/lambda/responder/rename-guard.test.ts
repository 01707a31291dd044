/** How the guard recognizes its own rollback. test/src/resource/rename-guard has what it rejects. */
import { findConflicts } from '../../../lambda/responder/conflicts';
import { guardRenames } from '../../../lambda/responder/rename-guard';
import { createLogger } from '../../../lambda/shared/logger';
import { parseRequest } from '../../../lambda/shared/protocol/request';
import { Secrets } from '../../../lambda/shared/secrets';
import type { GuardProperties } from '../../../src/wire/rename-guard';
import { aDelete, anUpdate } from '../../support/requests';
import { useSimulatedAws } from '../aws-call/support';

const aws = useSimulatedAws();

const ResponseURL = 'http://127.0.0.1/response';

const listing = (...addresses: string[]): GuardProperties => ({
  Claims: Object.fromEntries(addresses.map((address) => [`/${address}`, { kinds: ['Custom::Thing'], names: {} }])),
});

const [OLD, NEW] = [listing('Theme'), listing('ShopTheme')];
const CONFIRMED = { ...NEW, Confirmed: [findConflicts(OLD.Claims, NEW.Claims)?.digest ?? ''] };

/** The last status stays. */
function reportStatuses(...statuses: string[]): void {
  aws.respond = () => ({ Stacks: { member: { StackStatus: statuses[aws.calls.length - 1] ?? statuses.at(-1) } } });
}

const deny = (): void => void (aws.respond = () => ({ error: 'AccessDenied' }));

async function send(event: unknown) {
  let sleptMs = 0;
  const response = await guardRenames(parseRequest(event), {
    log: createLogger({ write: () => {}, secrets: new Secrets() }),
    now: () => Date.now() + sleptMs,
    sleep: async (ms) => void (sleptMs += ms),
  });
  return { ...response, sleptMs };
}

const update = async (old: object, now: object, PhysicalResourceId = 'rename-guard') =>
  send(anUpdate({ ResponseURL, PhysicalResourceId, OldResourceProperties: old, ResourceProperties: now }));

test('a rejection names both resources and each way on, after it has read the status for 15 seconds', async () => {
  reportStatuses('UPDATE_IN_PROGRESS');

  const { Status, Reason, sleptMs } = await update(OLD, NEW);

  expect([Status, sleptMs]).toEqual(['FAILED', 15_000]);
  expect(Reason).toMatchInlineSnapshot(
    `"ShopTheme may take over the thing of Theme. The end of the deployment would delete that thing. If you have renamed, moved or reordered constructs, call Things.of(construct).keepLogicalIds. Or deploy the old resource with RemovalPolicy.RETAIN first, and then the new one with it, with rollback on. If the things differ, deploy with -c cdk-custom-resource-kit:thingsDiffer=d7be42011bcc. Confirming a real rename deletes the thing, even in a rollback. To swap such resources without that, declare what names the thing (namedBy, or an AwsCall's identity), or neverShared if the service assigns its ID."`,
  );
});

test('an Update without conflicts, a confirmed one and a Delete keep the ID, and ask nothing', async () => {
  const responses = [
    await update(OLD, listing('Theme', 'Font')),
    await update(OLD, CONFIRMED),
    await send(aDelete({ ResponseURL, PhysicalResourceId: 'rename-guard', ResourceProperties: OLD })),
  ];

  expect(responses).toEqual(
    Array(3).fill(expect.objectContaining({ Status: 'SUCCESS', PhysicalResourceId: 'rename-guard' })),
  );
  expect(aws.calls).toEqual([]);
});

test('a confirmation covers no other conflict, and not the way back', async () => {
  reportStatuses('UPDATE_IN_PROGRESS');

  const responses = [
    await update(OLD, { ...CONFIRMED, ...listing('ShopTheme', 'Font') }),
    await update(CONFIRMED, { ...CONFIRMED, ...OLD }),
  ];

  expect(responses.map(({ Status }) => Status)).toEqual(['FAILED', 'FAILED']);
});

test('a digest does not depend on the order of the list', () => {
  const [one, other] = [listing('A', 'B'), listing('B', 'A')].map(({ Claims }) => findConflicts(Claims, NEW.Claims));

  expect(one).toEqual(other);
});

test("the rejection's ID lets only its rollback pass, which restores the usual ID", async () => {
  deny();
  const { PhysicalResourceId } = await update(OLD, NEW);

  const retry = await update(OLD, NEW, PhysicalResourceId);
  const rollback = await update(NEW, OLD, PhysicalResourceId);

  expect(retry.Status).toBe('FAILED');
  expect(rollback).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'rename-guard', sleptMs: 0 });
});

test('a retry that has the rejected list on both sides is rejected again, until it is confirmed', async () => {
  reportStatuses('UPDATE_IN_PROGRESS');
  const { PhysicalResourceId } = await update(OLD, NEW);

  expect(await update(NEW, NEW, PhysicalResourceId)).toMatchObject({ Status: 'FAILED', PhysicalResourceId });
  expect(await update(NEW, CONFIRMED, PhysicalResourceId)).toMatchObject({ PhysicalResourceId: 'rename-guard' });
});

test('a rollback with the usual ID passes as soon as the status shows it', async () => {
  reportStatuses('UPDATE_IN_PROGRESS', 'UPDATE_IN_PROGRESS', 'UPDATE_ROLLBACK_IN_PROGRESS');

  expect(await update(NEW, OLD)).toMatchObject({ Status: 'SUCCESS', sleptMs: 3_000 });
});

test("without the stack's status, the reason shows how to skip the guard", async () => {
  deny();

  expect(await update(NEW, OLD)).toMatchObject({
    Status: 'FAILED',
    Reason: expect.stringMatching(/rollback --orphan User, .* --orphan shop\.User\.$/),
  });
});

test("without the stack's status, the rollback of a confirmed Update passes", async () => {
  deny();

  expect((await update(CONFIRMED, OLD)).Status).toBe('SUCCESS');
});

test('the reason for many conflicts shows three of them, and still has the digest', async () => {
  reportStatuses('UPDATE_IN_PROGRESS');
  const listMany = (prefix: string) => listing(...Array.from({ length: 500 }, (_, index) => prefix + index));

  const { Reason } = await update(listMany('Old'), listMany('New'));

  expect(Reason).toMatch(
    /^(?:New\d+ may take over the thing of Old\d+, and ){3}so may happen to 497 more\..*=[\da-f]{12}\./,
  );
});

test('the reason does not advise names that both resources have', async () => {
  reportStatuses('UPDATE_IN_PROGRESS');
  const naming = (address: string) => ({ Claims: { [address]: { kinds: ['a'], names: { '/1of1': 'a:b:c::' } } } });

  const { Reason } = await update(naming('/Theme'), naming('/ShopTheme'));

  expect(Reason).toMatch(/To swap such resources without that, declare neverShared if the service assigns its ID\.$/);
});

describe('the members that 0.12.0 does not read', () => {
  const later = { creation: 'Conditional', byAttribute: { '/name': 'a:b:c::' } };
  const UPGRADED = { Claims: { '/ShopTheme': { ...NEW.Claims['/ShopTheme'], ...later } } };
  beforeEach(() => reportStatuses('UPDATE_IN_PROGRESS'));

  test("change neither a rejection's ID nor its digest, which the responder of a rollback computes again", async () => {
    const { PhysicalResourceId, Reason } = await update(OLD, NEW);

    expect(await update(OLD, UPGRADED)).toMatchObject({ PhysicalResourceId, Reason });
  });

  test('do not let the retry of a rejected list pass', async () => {
    const { PhysicalResourceId } = await update(OLD, NEW);

    expect((await update(NEW, UPGRADED, PhysicalResourceId)).Status).toBe('FAILED');
  });
});

test.each(
  Object.entries<unknown>({
    'a string': 'Theme',
    'an address without the prefix': { constructor: { kinds: ['Custom::Thing'] } },
    'a name without the prefix': { '/Theme': { kinds: ['Custom::Thing'], names: { constructor: 'a' } } },
    'objects for strings': { '/Theme': { kinds: [{ toString: 'a' }], names: { '/name': { toString: 'a' } } } },
    'deep lists': { '/Theme': { kinds: JSON.parse('['.repeat(20_000) + ']'.repeat(20_000)) } },
  }),
)('the rollback of a list that was edited by hand into %s passes', async (_, Claims) => {
  const edited = { Claims, Confirmed: [{ toString: 'a' }] };

  expect((await update(edited, OLD)).Status).toBe('SUCCESS');
});
