/** Carries out what a planner decides for one request, and asks CloudFormation if a rule needs the direction. */
import { deletesById, listVersions, needsUpdate, type Change } from './change';
import { DECLARED, identifyDeclared } from './declared';
import { mayDeleteSameThing } from './deletion';
import { ASK, type Ask, type Direction, type Facts, type Planner } from './facts';
import { FAIL_OR_FORGIVE, type FailedWork } from './forgiveness';
import { choosePlanner } from './planners';
import { describeIdleId, describeKeptId, describeOrphan, NEEDS_UPDATE } from './reasons';
import { parsePlaceholderId, stripIdSuffix } from '../../../src/wire';
import type { SentCalls, SentCreate } from '../../../src/wire/aws-call';
import { toThingId } from '../../../src/wire/aws-call-ids';
import type { PhysicalResourceRequest, Properties } from '../../runtime';
import type { ReadyMadeRequest } from '../../runtime/ready-made';
import { applyFirst, type Table } from '../../shared/rules';
import { createStackQuery, preferLocalStacks, readStackPhase } from '../../shared/stack-phase';
import { countJsonBytes } from '../../shared/values';
import { convertProperties, isAwsCustomResource } from '../aws-custom-resource';
import { findInvalidCall, isValid } from '../check';
import { hasNewFixedId, isSameRequest, isSameTypedRequest } from '../compare';
import { INFERRED, listUnreplacedNames } from '../inference/planner';
import { parseOldCalls } from '../properties';
import type { Run } from '../send';

interface Replacement {
  /** The rule that has decided on it. */
  readonly rule: string;
  /** Why `create` must reject it. Until then, it may be the rollback of that rejection, which must succeed. */
  readonly problem?: string;
}

export class Plan {
  /** The old and the new calls. Outside an Update, there are no old ones. */
  readonly change: Change;
  /** The runtime's ID of the current thing. */
  readonly currentId: string;
  /** Set if the new calls describe another thing than the old ones. */
  readonly replacement?: Replacement;
  /** The values that identify the thing, for the runtime's fingerprint. */
  readonly values: Properties;
  readonly oldValues: Properties;
  /** The size of the request's IDs. Its physical ID counts in full, because that of a replacement contains it. */
  readonly idBytes: number;
  readonly #planner: Planner;
  /** The old properties are those of an `AwsCustomResource`. */
  readonly #isMigration: boolean;
  readonly #isUpdate: boolean;
  #direction?: Direction;
  #undoesFailure = false;

  constructor({ stackId, logicalResourceId, physicalId, isUpdate, properties, oldProperties }: ReadyMadeRequest) {
    this.idBytes = countJsonBytes([stackId, logicalResourceId, physicalId]);
    this.#isUpdate = isUpdate;
    this.#isMigration = isAwsCustomResource(oldProperties);

    const before = parseOldCalls(this.#isMigration ? convertProperties(oldProperties) : oldProperties);
    this.currentId = stripIdSuffix(physicalId);
    // A Delete may have nothing to do, so only the methods reject invalid properties.
    const change = { calls: parseOldCalls(properties), before, stackId, id: toThingId(this.currentId) };
    this.change = change;
    this.#planner = choosePlanner(change);

    // After a failed Create, there is no thing to replace.
    const hasThing = isUpdate && parsePlaceholderId(physicalId, stackId, logicalResourceId) === undefined;
    const { rule, decision } = hasThing ? applyFirst(this.#planner.keepOrReplace, change) : KEEP;
    if (decision === 'keep') {
      // A migrated ID gets no suffix, because aws-cdk-lib's code deletes by it if the migration is rolled back.
      this.values = this.oldValues = this.#isMigration ? {} : identify(change.calls, stackId);
      return;
    }

    this.replacement = { rule, problem: decision === 'replace' ? undefined : decision.fail };
    this.values = this.#planner.identify(change.calls, change);
    this.oldValues = this.#planner.identify(before, change);
  }

  /** Whether the Update is the rollback of a failed replacement, if the physical ID does not show that. */
  async isRollback(run: Run): Promise<boolean> {
    const decision = await this.#decide(this.#planner.createOrUpdate, this.change, run);
    if (typeof decision === 'object') throw new Error(decision.fail);
    return decision === 'update';
  }

  /** Records that the Update reverses one that has failed in this execution environment. */
  noteRollback(): void {
    this.#undoesFailure = true;
  }

  /** Whether CloudFormation itself reports a rollback. The execution environment's note can take a retry for one. */
  async isReportedRollback(run: Run): Promise<boolean> {
    this.#direction ??= await readDirection(this.change.stackId, 'update-failed', run);
    return this.#direction === 'rollback';
  }

  /** Whether deleting the replaced thing may delete the new one, now that the ID of that is known. */
  wouldDeleteItself(id: string): boolean {
    // The declaration has been checked before the call. Only a repeated ID is news.
    if (this.#planner === DECLARED && (id !== this.change.id || !deletesById(this.change.before))) return false;
    const [old, next] = listVersions(this.change);
    return mayDeleteSameThing({ ...old, id: this.change.id }, { ...next, id }, this.change.stackId);
  }

  /**
   * Returns the call that an Update sends to the thing, if it needs one.
   *
   * @throws if the Update is rejected
   */
  async chooseCall(change: Change, request: PhysicalResourceRequest, run: Run): Promise<SentCreate | undefined> {
    const { calls, before, stackId } = change;
    const { replacement } = this;
    const problem = findInvalidCall(calls, before, request);
    const facts = {
      ...change,
      skipsReplacement: replacement !== undefined,
      isReused: replacement !== undefined && this.currentId !== request.physicalResourceId,
      problem,
      // `AwsCustomResource`, whose type this is, checks nothing.
      wasAlwaysValid: problem !== undefined && request.resourceType !== 'Custom::AWS' && isValid(before),
      outputsInId: Object.keys(this.readOutputFromId(change)),
    };

    const step = await this.#decide(this.#planner.chooseCall, facts, run);
    if ('fail' in step) throw new Error(step.fail);
    if (replacement !== undefined) return step.send;

    const hasNewCreate = !isSameTypedRequest(calls.create, before.create, stackId);
    if (hasNewCreate && calls.update === undefined && step.send === undefined) {
      const isDropped = needsUpdate(change) && !('Delete' in request.properties); // only a migrated call has `Delete`
      if (isDropped) this.#direction ??= await readDirection(stackId, 'dropped-edit', run);
      if (isDropped && this.#direction === 'deployment') throw new Error(NEEDS_UPDATE);
      run.log.warn('onCreate has changed, but nothing was called, because the resource has no onUpdate.');
    }

    const hasNewId = hasNewFixedId(calls.create, before.create) || hasNewFixedId(calls.update, before.update);
    if (hasNewId && step.send === undefined && calls.rerunOn === undefined) {
      run.log.warn(`${request.logicalResourceId}: ${describeIdleId(calls.update !== undefined)}`);
    }

    // Without a new ID, CloudFormation sends no Delete for the old name.
    const mayGetNewId = calls.update?.physicalResourceIdPath !== undefined || this.findNewFixedId() !== undefined;
    const names = mayGetNewId || calls.identity?.length === 0 ? [] : listUnreplacedNames(change);
    if (names.length > 0) run.log.warn(describeOrphan(names));

    return step.send;
  }

  /** Whether the request can succeed although this work has failed. */
  async forgives(work: FailedWork, run: Run): Promise<boolean> {
    return this.#isUpdate && (await this.#decide(FAIL_OR_FORGIVE, { ...this.change, ...work }, run)) === 'forgive';
  }

  /** Without a declaration, a new fixed ID on `onUpdate` may announce another thing. */
  findNewFixedId(): string | undefined {
    const { calls, before } = this.change;
    const [id, oldId] = [calls, before].map(({ update }) => update?.physicalResourceId);
    return this.#planner === INFERRED && oldId !== undefined && id !== oldId ? id : undefined;
  }

  /** Whether the resource takes the new ID of `onUpdate`, so that CloudFormation deletes the old one. */
  async takesNewId(change: Change, newId: string, run: Run): Promise<boolean> {
    if (newId === change.id) return false;
    if ((await this.#decide(this.#planner.keepOrChangeId, { ...change, newId }, run)) === 'change') return true;
    if (this.#planner === INFERRED && !isSameRequest(change.calls.delete, change.before.delete, change.stackId)) {
      run.log.warn(describeKeptId(change.id, newId));
    }
    return false;
  }

  /** A migration needs no call for the field that `AwsCustomResource` has taken the physical ID from. */
  readOutputFromId({ calls, before, id }: Change): Record<string, string> {
    const [path, ...others] = [before.create, before.update]
      .filter((call) => (call?.physicalResourceIdPath ?? call?.physicalResourceId) !== undefined)
      .map((call) => call?.physicalResourceIdPath);
    const isId = path !== undefined && others.every((other) => other === path);
    return isId && this.#isMigration && calls.outputPaths?.includes(path) ? { [path]: id } : {};
  }

  async #decide<Known extends Facts, Decision>(
    table: Table<Known, Decision | Ask>,
    facts: Known,
    run: Run,
  ): Promise<Decision> {
    for (;;) {
      const known = { ...facts, direction: this.#direction, undoesFailure: this.#undoesFailure };
      const { rule, decision } = applyFirst(table, known);
      if (decision !== ASK) {
        run.log.info('AwsCall plan', { rule });
        return decision;
      }
      this.#direction = await readDirection(facts.stackId, rule, run);
    }
  }
}

const KEEP = { rule: 'no-thing', decision: 'keep' } as const;

/** Frozen, because the physical IDs of deployed things hold its fingerprint. */
const identify = (calls: SentCalls, stackId: string): Properties =>
  calls.identity === undefined ? { thing: calls.thing } : identifyDeclared(calls, stackId);

async function readDirection(stackId: string, rule: string, run: Run): Promise<Direction> {
  try {
    const phase = await readStackPhase(preferLocalStacks(createStackQuery({ ...run, stackId }, run)));
    if (phase === 'deploying') return 'deployment';
    return phase === 'rolling-back' ? 'rollback' : 'unknown';
  } catch (error) {
    run.log.warn(
      'Cannot determine whether the stack is rolling back, so a rollback may fail, and an update may skip a check or ' +
        'a replacement. Let the function call cloudformation:DescribeStacks.',
      { rule, error },
    );
    return 'unknown';
  }
}
