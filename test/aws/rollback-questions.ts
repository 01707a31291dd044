/** What a rollback sends, and what a deployment without rollback and its retry send. */
import type { ProbeStack, Received, Things } from './probe';
import { type Answer, GAPS, type Question } from './question';
import { DEFAULT_VARIANTS } from '../../local/cloudformation/protocol/variants';

const WITHOUT_ROLLBACK = { rollback: false };
/** The ID that the Update from `one` to `two` returns. */
const NEW_ID = 'two after one';

export const ROLLBACK_QUESTIONS: readonly Question[] = [
  {
    id: 'rollbackPhysicalId',
    question: 'Which physical ID does the Update that rolls back a finished replacement carry?',
    readings: { none: 'there is only a Delete for the new ID', new: 'the new ID', old: 'the old ID' },
    refutedBy: [],
    local: DEFAULT_VARIANTS.rollbackPhysicalId,
    ask: async (stack) => {
      await rollBackReplacement(stack);
      return readRollback(stack, { oldId: 'old', newId: 'new', onlyDelete: 'none' });
    },
  },
  {
    id: 'failedUpdatePhysicalId',
    question: 'Which physical ID counts after an Update that responded FAILED with a new one?',
    readings: { answered: 'that of the response', request: 'the one before' },
    refutedBy: [],
    local: DEFAULT_VARIANTS.failedUpdatePhysicalId,
    ask: async (stack) => {
      await stack.deploy({ Thing: { Id: 'one' } });
      await stack.deploy({ Thing: { Id: 'two', Fails: 'Update' } });
      return readRollback(stack, { oldId: 'request', newId: 'answered', onlyDelete: 'answered' });
    },
  },
  {
    id: 'rollbackDeleteProperties',
    question: 'Which properties does the Delete for the new ID carry when a replacement is rolled back?',
    readings: { new: 'those of the failed deployment', old: 'those that the stack returns to' },
    // A handler that finds its thing by the properties would delete the original.
    refutedBy: ['old'],
    local: 'new',
    ask: async (stack) => {
      const received = await stack.received(await rollBackReplacement(stack));
      const { to } = received.find(({ type, id }) => type === 'Delete' && id === NEW_ID) ?? {};
      return { did: list(received), reading: to && { one: 'old', two: 'new' }[to] };
    },
  },
  {
    id: 'rollbackRetention',
    question: 'Which policy keeps the new thing when a replacement is rolled back?',
    readings: {
      replace: 'UpdateReplacePolicy',
      deletion: 'DeletionPolicy',
      either: 'each of them',
      neither: 'neither',
    },
    // The manual advises `RemovalPolicy.RETAIN`, which sets both, for going back to a retained thing.
    refutedBy: ['neither'],
    local: 'replace',
    ask: rollBackRetainedThings,
  },
  {
    id: 'rollbackOutputs',
    question: 'Does a rollback succeed if its Update omits an attribute that an output and another resource read?',
    readings: { restored: 'yes', failed: 'no: the attribute is missing' },
    // A lookup that fails in a rollback would get the stack stuck.
    refutedBy: ['failed'],
    local: 'restored',
    ask: async (stack) => {
      const Reader = { Value: { 'Fn::GetAtt': ['Thing', 'Report'] } };
      await stack.deploy({ Thing: { KeepsId: 'yes', OmitsData: 'yes' }, Reader });
      const { StackStatus } = await stack.deploy({ Thing: { KeepsId: 'yes', Fails: 'Update' }, Reader });
      const events = await stack.events();
      const missing = events.find(({ ResourceStatusReason = '' }) => /attribute/i.test(ResourceStatusReason));
      const did = `ended in ${StackStatus}`;
      if (StackStatus !== 'UPDATE_ROLLBACK_COMPLETE') {
        return missing ? { did: `${did}: ${missing.ResourceStatusReason}`, reading: 'failed' } : { did };
      }
      const isReverted = events.some(
        ({ LogicalResourceId, ResourceStatus }) =>
          LogicalResourceId === 'Thing' && ResourceStatus === 'UPDATE_COMPLETE',
      );
      return isReverted ? { did, reading: 'restored' } : { did: `${did}, without a reverse Update` };
    },
  },
  {
    id: 'failedUpdateWithoutRollback',
    question: 'Does a reverse Update follow an Update that fails without rollback?',
    readings: { reverted: 'yes', kept: 'no' },
    refutedBy: [],
    local: DEFAULT_VARIANTS.failedUpdateWithoutRollback,
    emulatorLacks: GAPS.retries,
    ask: async (stack) => {
      const received = await retryUpdate(stack);
      const isReverted = received.some(({ from, to }) => from === 'two' && to === 'one');
      return { did: list(received), reading: isReverted ? 'reverted' : 'kept' };
    },
  },
  {
    id: 'retriedOldProperties',
    question: 'Which OldResourceProperties does the retry of an Update that failed without rollback carry?',
    readings: { stable: 'those of the last success', failed: 'those of the failed attempt' },
    // The planner would miss a change of `replaceOn` that the failed attempt has not carried out.
    refutedBy: ['failed'],
    local: 'stable',
    emulatorLacks: GAPS.retries,
    ask: async (stack) => {
      const received = await retryUpdate(stack);
      const { from } = received.find(({ to }) => to === 'three') ?? {};
      return { did: list(received), reading: from && { one: 'stable', two: 'failed' }[from] };
    },
  },
  {
    id: 'retriedCreate',
    question: 'What does the retry of a Create that failed without rollback send?',
    readings: { 'create-first': 'a Create, then a Delete', 'delete-first': 'a Delete, then a Create' },
    refutedBy: [],
    local: DEFAULT_VARIANTS.retriedCreate,
    emulatorLacks: GAPS.retries,
    ask: async (stack) => {
      const fixed = { Thing: { Id: 'two' } };
      await pause(stack, { Thing: { Id: 'one', Fails: 'Create' } });
      await stack.deploy(fixed, WITHOUT_ROLLBACK);
      const received = await stack.received(fixed);
      const order = received
        .slice(1)
        .map(({ type }) => type)
        .join();
      const reading = { 'Create,Delete': 'create-first', 'Delete,Create': 'delete-first' }[order];
      return { did: list(received), reading };
    },
  },
  {
    id: 'replacementWithoutRollback',
    question: 'May an Update return another physical ID in a deployment without rollback?',
    readings: { accepted: 'yes', rejected: 'no' },
    refutedBy: ['rejected'],
    local: 'accepted',
    ask: async (stack) => {
      await stack.deploy({ Thing: { Id: 'one' } });
      const { StackStatus } = await stack.deploy({ Thing: { Id: 'two' } }, WITHOUT_ROLLBACK);
      if (StackStatus === 'UPDATE_COMPLETE') return { did: 'updated the stack', reading: 'accepted' };
      const did = await stack.firstFailure();
      return { did, reading: /replacement/i.test(did) ? 'rejected' : undefined };
    },
  },
];

/** @returns what the stack holds afterwards */
async function rollBackReplacement(stack: ProbeStack) {
  const stable = { Thing: { Id: 'one' }, Next: { KeepsId: 'yes', DependsOn: 'Thing' } } as const;
  await stack.deploy(stable);
  await stack.deploy({ Thing: { Id: 'two' }, Next: { ...stable.Next, Fails: 'Update' } });
  return stable;
}

/** `Plain` has no policy and is replaced last, so its Delete shows that all three were replaced and rolled back. */
async function rollBackRetainedThings(stack: ProbeStack): Promise<Answer> {
  const buildThings = (Id: string): Things => ({
    Replace: { Id, UpdateReplacePolicy: 'Retain' },
    Deletion: { Id, DeletionPolicy: 'Retain', DependsOn: 'Replace' },
    Plain: { Id, DependsOn: 'Deletion' },
  });
  await stack.deploy(buildThings('one'));
  await stack.deploy({ ...buildThings('two'), Next: { Fails: 'Create', DependsOn: 'Plain' } });

  const events = await stack.events();
  const deleted = events
    .filter((event) => event.ResourceStatus === 'DELETE_IN_PROGRESS' && event.PhysicalResourceId === NEW_ID)
    .map(({ LogicalResourceId }) => LogicalResourceId);
  if (!deleted.includes('Plain')) return { did: 'sent no Delete for the new thing that has no policy' };

  const did = `deleted the new thing of ${deleted.join(', ')}`;
  if (deleted.includes('Replace')) return { did, reading: deleted.includes('Deletion') ? 'neither' : 'deletion' };
  return { did, reading: deleted.includes('Deletion') ? 'replace' : 'either' };
}

/** A reverse Update returns an ID that ends with the ID of its request, so the events show that. */
async function readRollback(
  stack: ProbeStack,
  readings: Readonly<Record<'oldId' | 'newId' | 'onlyDelete', string>>,
): Promise<Answer> {
  const events = (await stack.events()).filter(({ LogicalResourceId }) => LogicalResourceId === 'Thing');
  const [named] = events.flatMap(({ PhysicalResourceId: id = '' }) => id.match(/(?<=^one after ).+/) ?? []);
  if (named !== undefined) {
    const reading = { one: readings.oldId, [NEW_ID]: readings.newId }[named];
    return { did: `sent an Update for "${named}"`, reading };
  }
  const deleted = events.find(({ ResourceStatus }) => ResourceStatus === 'DELETE_IN_PROGRESS');
  if (deleted === undefined) return { did: 'sent neither an Update nor a Delete in the rollback' };
  const id = deleted.PhysicalResourceId;
  return { did: `sent only a Delete for "${id}"`, reading: id === NEW_ID ? readings.onlyDelete : undefined };
}

/** The Update from `one` to `two` fails without rollback, and the retry goes to `three`. */
async function retryUpdate(stack: ProbeStack): Promise<readonly Received[]> {
  const fixed = { Thing: { Id: 'three', KeepsId: 'yes' } } as const;
  await stack.deploy({ Thing: { Id: 'one', KeepsId: 'yes' } });
  await pause(stack, { Thing: { Id: 'two', KeepsId: 'yes', Fails: 'Update' } });
  await stack.deploy(fixed, WITHOUT_ROLLBACK);
  return stack.received(fixed);
}

/** @throws if the stack was rolled back anyway, as by an emulator that ignores the option */
async function pause(stack: ProbeStack, things: Things): Promise<void> {
  const { StackStatus } = await stack.deploy(things, WITHOUT_ROLLBACK);
  if (StackStatus === 'CREATE_FAILED' || StackStatus === 'UPDATE_FAILED') return;
  throw new Error(`The deployment without rollback ended in ${StackStatus}.`);
}

function list(received: readonly Received[]): string {
  const requests = received.map(
    ({ type, id, from, to }) =>
      `${type}${id === undefined ? '' : ` "${id}"`} (${from === undefined ? '' : `${from} to `}${to})`,
  );
  return `sent ${requests.join(', ')}`;
}
