/** Asks CloudFormation about the deployment that a request belongs to, because a request does not show it. */
import type { SentTask } from '../../src/wire/deploy-task';
import type { Logger } from '../runtime';
import type { Clock } from '../shared/clock';
import {
  createStackQuery,
  isRollbackPhase,
  preferLocalStacks,
  readRootPhaseOfDelete,
  readStackPhase,
  type StackQuery,
} from '../shared/stack-phase';

/** What a run and its deployment need from the request. */
export interface RunRequest {
  readonly requestType: string;
  readonly logicalResourceId: string;
  readonly stackId: string;
  readonly owner: string;
  readonly idempotencyToken: string;
  readonly sentAt: Date;
  readonly deadline: Date;
  readonly signal: AbortSignal;
  readonly log: Logger;
  readonly retryWhileDenied: <T>(call: () => Promise<T>) => Promise<T>;
}

export class Deployment {
  constructor(
    private readonly task: SentTask,
    private readonly request: RunRequest,
    private readonly clock: Clock,
  ) {}

  get stackQuery(): StackQuery {
    return preferLocalStacks(createStackQuery(this.request, this.clock));
  }

  /** Whether the job is meant to run in a rollback or a deletion. */
  get #mayUndo(): boolean {
    const { requestType } = this.request;
    return requestType === 'Delete' || (requestType === 'Update' && this.task.runOnRollback === true);
  }

  async queryStack<T>(read: (query: StackQuery) => Promise<T>): Promise<T> {
    try {
      return await read(this.stackQuery);
    } catch (cause) {
      const fix =
        'The function needs cloudformation:DescribeStacks, and in a VPC a NAT gateway or an endpoint for CloudFormation';
      throw new Error(`The job was not started, because the stack's status cannot be read. ${fix}`, { cause });
    }
  }

  /** Returns false if that is unknown. A nested stack is deleted when the creation of its root is rolled back. */
  async runsJobInRollback(): Promise<boolean> {
    if (!this.#mayUndo) return false;
    const read = this.request.requestType === 'Delete' ? readRootPhaseOfDelete : readStackPhase;
    const phase = await this.queryStack(read).catch(() => undefined);
    return phase !== undefined && phase !== 'stale' && isRollbackPhase(phase);
  }

  /** Returns false if that is unknown, or if the job may be meant to run in a rollback or a deletion. */
  async isCancelled(): Promise<boolean> {
    if (this.#mayUndo) return false;
    const phase = await this.queryStack(readStackPhase).catch(() => undefined);
    return phase !== undefined && phase !== 'deploying' && phase !== 'paused';
  }
}
