/** Each question must deploy in express mode, and recognize what is simulated. */
import { toDeploymentMode } from './account';
import { EXPRESS_QUESTIONS } from './express-questions';
import { ProbeStack } from './probe';
import { SimulatedAccount } from './simulated-account';

// rollback-questions.integration.test.ts covers the other questions that are asked in both modes.
const IDS = [
  'retriedCreateExpress',
  'cleanupStatusExpress',
  'newDestinationExpress',
  'updatedFunctionExpress',
  'continuedRollbackExpress',
  'failedStackDeletionExpress',
];

async function ask(id: string, account: SimulatedAccount) {
  const question = EXPRESS_QUESTIONS.find((each) => each.id === id);
  if (question === undefined) throw new Error(`There is no question ${id}.`);
  const answer = await question.ask(new ProbeStack(account, 'run', id), '').finally(async () => account.close());
  return { ...question, ...answer };
}

test.each(IDS)(
  '%s is asked in express mode, and read as what the simulator does',
  async (id) => {
    const account = new SimulatedAccount({});

    const { reading, readings, local } = await ask(id, account);

    expect(reading).toBe(local);
    expect(Object.keys(readings)).toContain(reading);
    expect(new Set(account.deployments.map(({ express }) => express))).toEqual(new Set([true]));
  },
  30_000,
);

test('a rejected continuation is read as rejected', async () => {
  const account = new SimulatedAccount({});
  account.continueRollback = async () => {
    throw Object.assign(new Error('not in this mode'), { name: 'ValidationError' });
  };

  expect(await ask('continuedRollbackExpress', account)).toMatchObject({ reading: 'rejected' });
}, 30_000);

test('a rejected deletion is read as rejected', async () => {
  const account = new SimulatedAccount({});
  account.deleteStack = async () => {
    throw Object.assign(new Error('not in this mode'), { name: 'ValidationError' });
  };

  expect(await ask('failedStackDeletionExpress', account)).toMatchObject({ reading: 'rejected' });
}, 30_000);

test('an endpoint that ignores the mode settles no question', async () => {
  const account = new SimulatedAccount({});
  account.hasExpressMode = async () => false;

  await expect(ask('retriedCreateExpress', account)).rejects.toThrow('ignores express mode');
  expect(account.deployments).toEqual([]);
});

test('requests select the mode as those of `cdk deploy --express` do', () => {
  expect([false, true].map((rollback) => toDeploymentMode({ express: true, rollback }))).toEqual([
    { DeploymentConfig: { Mode: 'EXPRESS' } },
    { DeploymentConfig: { Mode: 'EXPRESS', DisableRollback: false } },
  ]);
});
