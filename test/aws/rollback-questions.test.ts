/** The simulator stands in for the account: each question must recognize the variant that is simulated. */
import type { Stack, StackEvent } from '@aws-sdk/client-cloudformation';
import { Account } from './account';
import { ProbeStack } from './probe';
import { ROLLBACK_QUESTIONS } from './rollback-questions';
import { LocalCloudFormation, Variants } from '../../local';
import { writeAssembly } from '../local/support/mini-assembly';

class SimulatedAccount extends Account {
  private cloud: LocalCloudFormation | undefined;

  constructor(private readonly variants: Partial<Variants>) {
    super(new AbortController().signal);
  }

  override async deploy(name: string, template: string, { rollback = true } = {}): Promise<Stack> {
    const assembly = writeAssembly({ stacks: { [name]: { template: JSON.parse(template) } } });
    // One environment: on AWS, seconds pass between requests, so the first one is free again.
    this.cloud ??= new LocalCloudFormation(assembly, { ...this.variants, lambda: { maximumConcurrency: 1 } });
    const { status, outputs } = await this.cloud.deploy(name, { assembly, rollback });
    const Outputs = Object.entries(outputs).map(([OutputKey, OutputValue]) => ({ OutputKey, OutputValue }));
    return { StackName: name, CreationTime: new Date(), StackStatus: status, Outputs };
  }

  override async events(): Promise<readonly StackEvent[]> {
    return (this.cloud?.events ?? []).map(({ logicalId, physicalId, status, reason }) =>
      Object({
        LogicalResourceId: logicalId,
        PhysicalResourceId: physicalId,
        ResourceStatus: status,
        ResourceStatusReason: reason,
      }),
    );
  }

  async close(): Promise<void> {
    await this.cloud?.close();
  }
}

const OTHER_VARIANTS: readonly Partial<Variants>[] = [
  { rollbackPhysicalId: 'new' },
  { rollbackPhysicalId: 'old' },
  { failedUpdatePhysicalId: 'request' },
  { failedUpdateWithoutRollback: 'kept' },
  { retriedCreate: 'delete-first' },
];

test.each([
  ...ROLLBACK_QUESTIONS.map(({ id, local }) => ({ id, reading: local, variants: {} })),
  ...OTHER_VARIANTS.flatMap((variants) => Object.entries(variants).map(([id, reading]) => ({ id, reading, variants }))),
])(
  '$id is read as $reading',
  async ({ id, reading, variants }) => {
    const account = new SimulatedAccount(variants);
    const question = ROLLBACK_QUESTIONS.find((each) => each.id === id);

    const answer = await question?.ask(new ProbeStack(account, 'run', id)).finally(async () => account.close());

    expect(answer).toMatchObject({ reading });
    expect(Object.keys(question?.readings ?? {})).toContain(reading);
  },
  30_000,
);
