/** The simulator stands in for the account. */
import type { Stack, StackEvent } from '@aws-sdk/client-cloudformation';
import { Account, type DeployOptions } from './account';
import { LocalCloudFormation, type LocalCloudFormationOptions } from '../../local';
import { writeAssembly } from '../local/support/mini-assembly';

export class SimulatedAccount extends Account {
  /** The options of each deployment. */
  readonly deployments: DeployOptions[] = [];
  private cloud: LocalCloudFormation | undefined;

  constructor(private readonly options: LocalCloudFormationOptions) {
    super(new AbortController().signal);
  }

  override async deploy(name: string, template: string, options: DeployOptions = {}): Promise<Stack> {
    const { rollback = true } = options;
    this.deployments.push(options);
    const assembly = writeAssembly({ stacks: { [name]: { template: JSON.parse(template) } } });
    // One environment: on AWS, seconds pass between requests, so the first one is free again.
    this.cloud ??= new LocalCloudFormation(assembly, { ...this.options, lambda: { maximumConcurrency: 1 } });
    const { status, outputs } = await this.cloud.deploy(name, { assembly, rollback });
    const Outputs = Object.entries(outputs).map(([OutputKey, OutputValue]) => ({ OutputKey, OutputValue }));
    return { StackName: name, CreationTime: new Date(), StackStatus: status, Outputs };
  }

  /** The simulator has no such mode, and behaves as without it. */
  override async hasExpressMode(): Promise<boolean> {
    return true;
  }

  override async continueRollback(name: string, resourcesToSkip: string[]): Promise<string | undefined> {
    return (await this.cloud?.continueUpdateRollback(name, { resourcesToSkip }))?.status;
  }

  override async deleteStack(name: string): Promise<void> {
    const result = await this.cloud?.destroy(name);
    if (result?.failed === true) throw new Error(result.reason);
  }

  override async events(): Promise<readonly StackEvent[]> {
    // @ts-expect-error the SDK's type lacks the statuses of a stack's cleanup, which its events do have
    return (this.cloud?.events ?? []).map(({ logicalId, physicalId, status, reason }) => ({
      StackId: undefined,
      StackName: undefined,
      EventId: undefined,
      Timestamp: undefined,
      LogicalResourceId: logicalId,
      PhysicalResourceId: physicalId,
      ResourceStatus: status,
      ResourceStatusReason: reason,
    }));
  }

  async close(): Promise<void> {
    await this.cloud?.close();
  }
}
