/**
 * What one request knows of its stack. It asks CloudFormation each question at most once, and returns
 * `undefined` if CloudFormation cannot be asked. The caller then leaves the object in the bucket.
 */
import type { ObjectContext } from './context';
import { findOwnerInStack, type Takeover } from './ownership';
import type { StackReader } from './stack-status';
import type { ResourceRequest } from '../../runtime';

type Location = Pick<ObjectContext, 'bucket' | 'key'>;

export class StackView {
  private status?: Promise<string | undefined>;
  private stableTime?: Promise<number | undefined>;

  constructor(
    private readonly request: Pick<ResourceRequest, 'stackId' | 'log'>,
    private readonly reader: StackReader,
  ) {}

  /** Whether the owner of an object is or was a resource of this stack. */
  includes(owner: string, location: Location): boolean {
    return findOwnerInStack(owner, this.request.stackId, location) !== undefined;
  }

  async isRollback(): Promise<boolean | undefined> {
    return (await this.readStatus())?.includes('ROLLBACK');
  }

  /**
   * Whether the stack is rolled back or deleted. At any other time, the Delete of an interrupted Create may
   * come after a successful retry, whose objects have the same ownership mark.
   */
  async discardsNewResources(): Promise<boolean> {
    return /ROLLBACK|^DELETE_/.test((await this.readStatus()) ?? '');
  }

  /**
   * A takeover is *pending* until the root stack reaches a stable status. Until then the former owner may
   * stay: after a rollback, or if the next deployment reverts one that failed without a rollback.
   */
  async isPending({ from, at }: Takeover, location: Location): Promise<boolean | undefined> {
    if (at === undefined) return false;
    if (this.includes(from, location) && (await this.readStatus()) === 'DELETE_IN_PROGRESS') return false;
    const stableTime = await (this.stableTime ??= this.ask(this.reader.lastStableTime));
    return stableTime === undefined ? undefined : at > stableTime;
  }

  private async readStatus(): Promise<string | undefined> {
    return (this.status ??= this.ask(this.reader.stackStatus));
  }

  private async ask<T>(question: (stackId: string) => Promise<T>): Promise<T | undefined> {
    try {
      return await question(this.request.stackId);
    } catch (error) {
      this.request.log.warn('Cannot determine the state of the stack, so objects may be orphaned.', { error });
      return undefined;
    }
  }
}
