/**
 * CloudFormation's stacks on this machine: which operation a request starts, one after the other.
 *
 * What stands behind resources is a port, so that tests can play a provider in process.
 */
import { createStack, rollBackCreation } from './create-stack';
import { deleteStack, Retains, retainsByPolicy } from './delete-stack';
import { checkUpdate, describe, resultOf, StackDescription, StackResult } from './descriptions';
import { NestedStackProvider, NestedStackSettings } from './nested-stacks';
import { OperationSettings, StackEngineSettings, StackOperation } from './operation';
import { refusedOutputs } from './outputs';
import { checkChangedTypes, isSamePlan, PlanSource } from './plan';
import { checkSkipped, rollBackUpdate } from './roll-back-update';
import { planNow } from './ssm-parameters';
import { isPaused, newStack, StackState } from './stack-state';
import { partition, StackIdentity } from './template-scope';
import { updateStack } from './update-stack';
import { AssemblyStack } from '../assembly/cloud-assembly';
import { STACK_TYPE, StackEvent } from '../events/stack-event';

/** A stack as it shall be. */
export interface StackSource extends PlanSource, Pick<AssemblyStack, 'stackName' | 'region' | 'accountId'> {
  /** @default true */
  readonly rollback?: boolean;
}

/** What a stack without an environment gets: the account id of AWS's own examples. */
const DEFAULT_REGION = 'us-east-1';
const DEFAULT_ACCOUNT_ID = '123456789012';

/** @returns why it failed */
type Work = (operation: StackOperation) => Promise<string | undefined>;

type RunOptions = Partial<Pick<NestedStackSettings, 'skipped' | 'disableRollback'>>;

export class StackEngine {
  private readonly stacks = new Map<string, StackState>();
  private readonly settings: OperationSettings & { readonly stacks: Map<string, StackState> };

  constructor(settings: StackEngineSettings) {
    const closed = new Promise<never>((_, reject) => {
      settings.closing.addEventListener('abort', () => reject(new Error('closed while an operation was under way')));
    });
    // There may be no operation.
    closed.catch(() => undefined);
    this.settings = { ...settings, closed, stacks: this.stacks };
  }

  /** Creates or updates a stack. @throws for what CloudFormation would refuse before it touches the stack */
  async deploy(source: StackSource): Promise<StackResult> {
    const stack = this.existing(source.stackName);
    if (stack === undefined || stack.status === 'ROLLBACK_COMPLETE' || stack.status === 'ROLLBACK_FAILED')
      return this.create(source, stack);
    const disableRollback = source.rollback === false;
    checkUpdate(stack, disableRollback);
    const lastPlan = stack.update?.plan ?? stack.plan;
    const plan = await planNow(stack, source, this.settings, lastPlan);
    checkChangedTypes(stack.resources, plan);
    if (!isPaused(stack) && isSamePlan(stack.plan, plan)) return resultOf(stack, [], undefined);
    return this.run(stack, async (operation) => updateStack(operation, plan), { disableRollback });
  }

  /**
   * Returns a paused stack to its last stable state. As `cdk rollback` does, it also continues a rollback.
   *
   * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_RollbackStack.html
   */
  async rollback(stackName: string): Promise<StackResult> {
    const stack = this.known(stackName);
    const { update, status } = stack;
    if (stack.parentId !== undefined) {
      throw new Error(`stackName: ${stackName} is a nested stack. Roll back its root stack.`);
    }
    if (!isPaused(stack) && status !== 'UPDATE_ROLLBACK_FAILED') {
      throw new Error(`${stackName} is in ${status} state, so there is nothing to roll back.`);
    }
    return this.run(stack, async (operation) =>
      update === undefined
        ? rollBackCreation(operation, 'User Initiated')
        : rollBackUpdate(operation, update, 'User Initiated'),
    );
  }

  /** @param skipped logical ids, and `NestedStackName.LogicalId` for what is in a nested stack */
  async continueUpdateRollback(stackName: string, skipped: readonly string[]): Promise<StackResult> {
    const stack = this.known(stackName);
    const { update, parentId } = stack;
    if (parentId !== undefined)
      throw new Error(`stackName: ${stackName} is nested; continue the rollback of its root stack`);
    if (stack.status !== 'UPDATE_ROLLBACK_FAILED' || update === undefined) {
      throw new Error(`Stack:${stack.stackId} is in ${stack.status} state and can not continue its rollback.`);
    }
    checkSkipped(stack, skipped, this.stacks);
    const rollBack: Work = async (operation) => rollBackUpdate(operation, update, 'User Initiated', skipped);
    return this.run(stack, rollBack, { skipped });
  }

  /**
   * Deletes a stack; one that does not exist is deleted already.
   *
   * @param retained logical ids that leave the stack without a Delete
   * @throws if something is to be retained that the stack does not hold, or no deletion failed before, and while another stack imports what this one exports
   */
  async destroy(stackName: string, retained: readonly string[] = []): Promise<StackResult> {
    const stack = this.existing(stackName);
    if (stack === undefined) return { stackName, status: 'DELETE_COMPLETE', failed: false, events: [], outputs: {} };
    if (retained.length > 0 && stack.status !== 'DELETE_FAILED') {
      throw new Error(
        `retainResources: only a stack in DELETE_FAILED state can leave resources behind, ${stackName} is in ${stack.status}`,
      );
    }
    const strangers = retained.filter((id) => !stack.resources.has(id) && !stack.plan.resources.has(id));
    if (strangers.length > 0) {
      throw new Error(
        `retainResources: expected logical ids of ${stackName}, got [${strangers.join(', ')}]; it holds [${[...stack.resources.keys()].join(', ')}]`,
      );
    }
    const refusal = refusedOutputs(stack, this.stacks.values());
    if (refusal !== undefined) throw new Error(refusal);
    const retains: Retains = (policy, id) => retained.includes(id) || retainsByPolicy(policy, id);
    return this.run(stack, async (operation) => deleteStack(operation, { retains }));
  }

  /** @throws if there never was such a stack */
  describe(stackName: string): StackDescription {
    return describe(this.known(stackName));
  }

  /** Everything that this engine knows. */
  save(): readonly StackState[] {
    return [...this.stacks.values()];
  }

  /** Takes over what was saved: its functions, their configurations and subscriptions exist again. */
  load(stacks: readonly StackState[]): void {
    for (const stack of stacks) {
      this.stacks.set(stack.stackName, stack);
      const { surplus = [], before = new Map<string, never>() } = stack.update ?? {};
      for (const thing of [...surplus, ...before.values(), ...stack.resources.values()]) {
        this.settings.registry(thing.type).restore?.({ ...thing, stack, phase: 'forward' });
      }
    }
  }

  /** @returns undefined for a stack that was never deployed; a deleted one is found */
  find(stackName: string): StackDescription | undefined {
    const stack = this.stacks.get(stackName);
    return stack && describe(stack);
  }

  /** The region and account that a new stack gets. */
  chooseEnvironment(own: Pick<StackSource, 'region' | 'accountId'>): { region: string; accountId: string } {
    return {
      region: this.settings.region ?? own.region ?? DEFAULT_REGION,
      accountId: this.settings.accountId ?? own.accountId ?? DEFAULT_ACCOUNT_ID,
    };
  }

  /** @param failed an earlier creation: as `cdk deploy` does, it is deleted first */
  private async create(source: StackSource, failed?: StackState): Promise<StackResult> {
    const identity = this.newIdentity(source);
    const stack = newStack(identity, await planNow(identity, source, this.settings));
    const deletion = failed && (await this.destroy(failed.stackName));
    if (deletion?.failed === true) return deletion;
    this.stacks.set(stack.stackName, stack);
    const creation = await this.run(stack, createStack, { disableRollback: source.rollback === false });
    return { ...creation, events: [...(deletion?.events ?? []), ...creation.events] };
  }

  private newIdentity(source: StackSource): StackIdentity {
    const { stackName } = source;
    const { region, accountId } = this.chooseEnvironment(source);
    return {
      stackName,
      region,
      accountId,
      stackId: `arn:${partition(region)}:cloudformation:${region}:${accountId}:stack/${stackName}/${this.settings.ids.uuid()}`,
    };
  }

  private known(stackName: string): StackState {
    const stack = this.stacks.get(stackName);
    if (stack === undefined) throw new Error(`stackName: Stack with id ${stackName} does not exist; deploy it first`);
    return stack;
  }

  private existing(stackName: string): StackState | undefined {
    const stack = this.stacks.get(stackName);
    return stack?.status === 'DELETE_COMPLETE' ? undefined : stack;
  }

  private async run(root: StackState, work: Work, options: RunOptions = {}): Promise<StackResult> {
    const { skipped = [], disableRollback = false } = options;
    const events: StackEvent[] = [];
    const nested = new NestedStackProvider({
      ...this.settings,
      skipped,
      disableRollback,
      operation: (child) => new StackOperation(child, settings, events),
    });
    const registry = (type: string) => (type === STACK_TYPE ? nested : this.settings.registry(type));
    const settings: OperationSettings = { ...this.settings, registry, disableRollback };
    return resultOf(root, events, await work(new StackOperation(root, settings, events)));
  }
}
