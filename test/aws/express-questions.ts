/**
 * What express mode changes for custom resources. AWS documents only that it waits for their responses.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-express-mode.html
 */
import { CLEANUP_STATUS } from './cleanup-questions';
import type { ProbeStack } from './probe';
import { type Answer, GAPS, type Question } from './question';
import { ROLLBACK_QUESTIONS } from './rollback-questions';
import { toRecord } from '../../lambda/shared/values';

/** `local/` simulates express mode as `--no-rollback`, so these are asked in both modes. */
const WITHOUT_ROLLBACK = [
  'failedUpdateWithoutRollback',
  'retriedOldProperties',
  'retriedCreate',
  'replacementWithoutRollback',
];

const ONLY_IN_EXPRESS_MODE: readonly Question[] = [
  CLEANUP_STATUS,
  {
    id: 'newDestination',
    question: 'Does a destination work right after its policy was attached?',
    readings: { works: 'yes', rejected: 'no: Lambda rejects the configuration', lost: 'no: no record arrives' },
    refutedBy: ['rejected', 'lost'],
    local: 'works',
    ask: async (stack) => {
      await stack.deploy({ Thing: { Throws: 'yes' } }, { rollback: false });
      if (await stack.hasCreated('Thing')) return { did: 'sent the record', reading: 'works' };
      const did = await stack.firstFailure();
      return { did, reading: { Destination: 'rejected', Thing: 'lost' }[did.split(':')[0] ?? ''] };
    },
  },
  {
    id: 'updatedFunction',
    question: 'A deployment changes a function and its resource. Which version of the function gets the Update?',
    readings: { new: 'the new one', old: 'the old one' },
    refutedBy: ['old'],
    local: 'new',
    ask: async (stack) => {
      await stack.probe({ Id: 'one', KeepsId: 'yes' }, { version: 'old' });
      const { version } = await stack.probe({ Id: 'two', KeepsId: 'yes' }, { version: 'new' });
      return { did: `invoked the ${version} version`, reading: version };
    },
  },
  {
    id: 'continuedRollback',
    question: 'Can a failed rollback be continued without the resource, as `cdk rollback --orphan` does?',
    readings: { continued: 'yes', rejected: 'no' },
    // The manual warns that the command may be rejected.
    refutedBy: [],
    local: 'continued',
    ask: async (stack) => {
      const failing = { KeepsId: 'yes', Fails: 'Update' } as const;
      await stack.deploy({ Thing: { ...failing, Id: 'one' } });
      const { StackStatus } = await stack.deploy({ Thing: { ...failing, Id: 'two' } });
      if (StackStatus !== 'UPDATE_ROLLBACK_FAILED') return { did: `ended in ${StackStatus}` };
      try {
        const status = await stack.account.continueRollback(stack.name, ['Thing']);
        return { did: `ended in ${status}`, reading: status === 'UPDATE_ROLLBACK_COMPLETE' ? 'continued' : undefined };
      } catch (error) {
        if (toRecord(error).name !== 'ValidationError') throw error;
        return { did: String(error), reading: 'rejected' };
      }
    },
  },
  {
    id: 'failedStackDeletion',
    question: 'Does a plain DeleteStack remove a stack whose creation or update has failed?',
    readings: { deleted: 'yes', rejected: 'no' },
    refutedBy: ['rejected'],
    local: 'deleted',
    ask: async (stack) => {
      const afterCreation = await failAndDelete(stack, 'Create');
      if (afterCreation.reading !== 'deleted') return afterCreation;
      await stack.probe({ Id: 'one', KeepsId: 'yes' }, { rollback: false });
      return failAndDelete(stack, 'Update');
    },
  },
];

export const EXPRESS_QUESTIONS: readonly Question[] = [
  ...ROLLBACK_QUESTIONS.filter(({ id }) => WITHOUT_ROLLBACK.includes(id)),
  ...ONLY_IN_EXPRESS_MODE,
].map((standard) => ({
  ...standard,
  id: `${standard.id}Express`,
  question: `In express mode: ${standard.question}`,
  emulatorLacks: GAPS.express,
  ask: async (stack, workspace) => standard.ask(await stack.inExpressMode(), workspace),
}));

async function failAndDelete(stack: ProbeStack, Fails: 'Create' | 'Update'): Promise<Answer> {
  const { StackStatus } = await stack.deploy({ Thing: { Id: 'two', KeepsId: 'yes', Fails } }, { rollback: false });
  if (StackStatus !== `${Fails.toUpperCase()}_FAILED`) return { did: `ended in ${StackStatus}` };
  try {
    await stack.account.deleteStack(stack.name);
    return { did: 'deleted the stack', reading: 'deleted' };
  } catch (error) {
    if (toRecord(error).name !== 'ValidationError') throw error;
    return { did: `in ${StackStatus}: ${error}`, reading: 'rejected' };
  }
}
