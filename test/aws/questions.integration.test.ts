/** The questions about a long `ServiceTimeout` and `NoEcho` must recognize what is simulated. */
import { ProbeStack } from './probe';
import { QUESTIONS } from './questions';
import { SimulatedAccount } from './simulated-account';

const TIMEOUT_MS = 30_000;

test.each([
  ['longServiceTimeout', 'rejected'],
  ['noEchoOutputs', 'shown'],
])(
  '%s is answered with %s, and its stack can be deleted',
  async (asked, reading) => {
    const account = new SimulatedAccount({});
    const stack = new ProbeStack(account, 'run', 'id');
    const question = QUESTIONS.find(({ id }) => id === asked);

    const answer = await question?.ask(stack, '');
    await account.deleteStack(stack.name).finally(async () => account.close());

    expect(answer).toMatchObject({ reading });
  },
  TIMEOUT_MS,
);

test.each(['v4', 'v2'] as const)(
  'a probe reports the lifetime of a %s URL, but not the URL',
  async (responseUrlSignature) => {
    const account = new SimulatedAccount({ responseUrlSignature });

    const report = await new ProbeStack(account, 'run', 'id').probe({}).finally(async () => account.close());

    expect(report.urlSeconds).toBeCloseTo(7200, -2);
    expect(JSON.stringify(report)).not.toMatch(/http|Signature/);
  },
  TIMEOUT_MS,
);
