/** Each question must recognize the variant that is simulated. */
import { CLEANUP_QUESTIONS } from './cleanup-questions';
import { ProbeStack } from './probe';
import { ROLLBACK_QUESTIONS } from './rollback-questions';
import { SimulatedAccount } from './simulated-account';
import { Variants } from '../../local';

const QUESTIONS = [...ROLLBACK_QUESTIONS, ...CLEANUP_QUESTIONS];

const OTHER_VARIANTS: readonly Partial<Variants>[] = [
  { rollbackPhysicalId: 'new' },
  { rollbackPhysicalId: 'old' },
  { failedUpdatePhysicalId: 'request' },
  { failedUpdateWithoutRollback: 'kept' },
  { retriedCreate: 'delete-first' },
];

test.each([
  ...QUESTIONS.map(({ id, local }) => ({ id, reading: local, variants: {} })),
  ...OTHER_VARIANTS.flatMap((variants) => Object.entries(variants).map(([id, reading]) => ({ id, reading, variants }))),
])(
  '$id is read as $reading',
  async ({ id, reading, variants }) => {
    const account = new SimulatedAccount(variants);
    const question = QUESTIONS.find((each) => each.id === id);

    const answer = await question?.ask(new ProbeStack(account, 'run', id), '').finally(async () => account.close());

    expect(answer).toMatchObject({ reading });
    expect(Object.keys(question?.readings ?? {})).toContain(reading);
  },
  30_000,
);
