/** Deletes what a scenario has created, and reports what stays. */
import type { CheckContext } from './context';
import { parsePlaceholderId } from '../../../src/wire';
import { FAILED_STEP } from '../../shared/phrases';
import { Blocked, findGap } from '../failures/obstacles';
import { LOG_STREAM, Violation } from '../model/rule-book';
import { Example, quote, Thing } from '../model/subject';
import { describeExample } from '../values/example-values';

export const STAYS = 'It still exists after its Delete succeeded.';
export const STAYS_UNMARKED = 'The runtime deletes no thing whose mark `find` does not show.';
export const AFTER_REJECTION =
  'The check deliberately requested a name that was taken, and that request failed. ' +
  'If the handler had created something by then, such as a role for the thing, that may still exist.';
const SPARED = 'The check sent no Delete, because the thing may have existed before.';
const LOST_FIX =
  'In `apply`, keep {the mark} on a thing that was found. If a call overwrites the whole thing, pass the mark again.';

export interface Entry {
  readonly thing: Thing;
  /** Every example that was requested for this ID, starting with the one that it was created with. */
  readonly history: readonly [Example, ...Example[]];
  /** Whether it still needs a Delete. */
  readonly isLive: boolean;
  /** False for the ID in a failed response, which may be a placeholder or another owner's. */
  readonly isOurs: boolean;
}

/** A thing that a failed request may have created without reporting it. */
export interface Suspect extends Thing {
  /** What has shown it, if the survey has not determined the visibility yet. */
  readonly seenBy?: 'observe' | 'read';
}

/** A request that may have failed after its first step. */
export interface Failure extends Omit<Thing, 'physicalId'> {
  readonly request: 'Create' | 'Update';
  /** Undefined if there was no valid response. */
  readonly physicalId?: string;
}

/** What the cleanup needs of a `Scenario`. */
interface PlayedScenario {
  readonly steps: readonly string[];
  readonly hasDeleted: boolean;
  delete(thing: Thing): Promise<{ readonly reason?: string }>;
  remains(thing: Thing, existence?: Suspect['seenBy']): Promise<boolean | undefined>;
}

export class CleanUp {
  constructor(
    private readonly scenario: PlayedScenario,
    private readonly context: CheckContext,
  ) {}

  /** @param entries every thing of the scenario, oldest first */
  async run(entries: readonly Entry[], suspects: readonly Suspect[], failures: readonly Failure[]): Promise<void> {
    const { scenario, context } = this;

    const reasons = await this.deleteEntries(entries);

    for (const failure of failures) this.noteFailure(failure);
    const steps = [...scenario.steps];
    // CloudFormation would not send the further Deletes below, which may restore a setting.
    const requested = entries.flatMap(({ thing, history }) => history.map((example) => ({ ...thing, example })));
    await context.earlier?.lookAgain(requested, steps);

    for (const [entry, reason] of reasons) await this.verify(entry, reason, steps);
    for (const suspect of suspects) await this.deleteSuspect(suspect);

    // Without visibility, only a Delete that succeeded suggests that the next scenario starts clean.
    if (scenario.hasDeleted) return;
    for (const { thing } of reasons.keys()) context.unclean.add(thing.example);
  }

  /**
   * Deletes the things, newest first. The table in existing.ts shows which are *cleared* for that.
   *
   * | cleared | `isOurs` | gets a Delete | afterwards                                           |
   * |---------|----------|---------------|------------------------------------------------------|
   * | no      | yes      | no            | it is reported as a leftover                         |
   * | no      | no       | no            | nothing                                              |
   * | yes     | yes      | if `isLive`   | `verify` looks for it                                |
   * | yes     | no       | if `isLive`   | nothing, because the ID may be that of another owner |
   *
   * @returns the things to verify, each with the reason if its Delete has failed
   */
  private async deleteEntries(entries: readonly Entry[]): Promise<Map<Entry, string | undefined>> {
    const { cleared, findings } = this.context;
    const reasons = new Map<Entry, string | undefined>();

    for (const entry of [...entries].reverse()) {
      const { thing, history, isLive, isOurs } = entry;
      // A handler that goes by the properties would delete an existing thing, even with the ID of a failed Create.
      if (!cleared.has(history[0])) {
        if (isOurs) findings.addLeftover(quote(thing), SPARED);
        continue;
      }

      const deleted = isLive ? await this.scenario.delete(thing) : undefined;
      if (isOurs) reasons.set(entry, deleted?.reason);
    }

    return reasons;
  }

  /** A suspect gets a Delete only if the check sees it. */
  private async deleteSuspect(thing: Suspect): Promise<void> {
    const { scenario } = this;
    if (!(await scenario.remains(thing, thing.seenBy))) return;

    const { reason } = await scenario.delete(thing);
    if (!(await scenario.remains(thing, thing.seenBy))) return;
    await this.leave(thing, reason, `The thing of ${describeExample(thing.example)}`);
  }

  /** Even `observe` shows only the thing, and not what an earlier step of the request has created beside it. */
  private noteFailure({ request, resource, example, physicalId }: Failure): void {
    const { findings, cleared } = this.context;
    const isTelling =
      physicalId !== undefined &&
      !LOG_STREAM.test(physicalId) &&
      parsePlaceholderId(physicalId, resource.StackId, resource.LogicalResourceId) === undefined;
    const id = isTelling ? ` It reported the ID ${quote({ resource, example, physicalId })}.` : '';

    const outcome = cleared.has(example)
      ? 'Its Delete may have missed something.'
      : 'It got no Delete, which could remove an existing thing.';
    const failed = `The failed ${request === 'Create' ? 'Create of' : 'Update to'} ${describeExample(example)}`;
    findings.addCaveat(`${failed} may have left that thing, or a part of it.${id} ${outcome}`);
  }

  /**
   * Looks for a thing after its Delete.
   *
   * | the thing      | the check                                                                       |
   * |----------------|---------------------------------------------------------------------------------|
   * | cannot be seen | reports a possible leftover if the Delete has failed                            |
   * | is gone        | reports nothing                                                                 |
   * | remains        | reports a violation, unless the environment has caused it, and deletes it again |
   * | still remains  | also reports a leftover                                                         |
   *
   * Unless it is a leftover, the things of its earlier examples are deleted next.
   */
  private async verify({ thing, history }: Entry, reason: string | undefined, steps: readonly string[]): Promise<void> {
    const { scenario } = this;
    const { findings } = this.context;
    const examples = new Set(history);

    const isThere = await scenario.remains(thing);
    if (isThere === undefined && reason !== undefined) findings.addPossibleLeftover(quote(thing), reason);

    if (isThere === true) {
      const cause = examples.size > 1 ? 'missed-after-update' : reason ? 'delete-fails' : 'kept-by-delete';
      if (findGap(reason ?? '') === undefined) {
        findings.addViolation('delete', new Violation(cause, `The thing ${quote(thing)} still exists.`, steps));
      }

      // A handler that goes by the properties may still find the thing by those that it was created with.
      await scenario.delete({ ...thing, example: history[0] });
      if (await scenario.remains(thing)) return this.leave(thing, reason);
    }

    for (const example of examples) await this.deleteEarlier(thing, example);
  }

  /** A handler that goes by the properties may have one thing for each example, all under the same ID. */
  private async deleteEarlier(last: Thing, example: Example): Promise<void> {
    const { scenario, context } = this;
    const thing = { ...last, example };
    if (example === last.example || context.subject.lacksDelete || (await scenario.remains(thing)) === false) return;
    const { reason } = await scenario.delete(thing);
    if (await scenario.remains(thing)) await this.leave(thing, reason, `${quote(thing)} with ${example.label}`);
  }

  /** Reports a thing that stays, and rules out every example that would meet it. */
  private async leave(thing: Thing, reason = STAYS, name = quote(thing)): Promise<void> {
    const { findings, baselines, unclean } = this.context;
    findings.addLeftover(name, reason);
    const gap = findGap(reason);
    if (gap !== undefined) findings.addObstacle(new Blocked(gap, `Delete ${quote(thing)} -> ${FAILED_STEP} ${reason}`));
    unclean.add(thing.example);
    for (const [example, [direct]] of baselines) {
      if (direct && (await this.scenario.remains({ ...thing, example, physicalId: direct.id }))) unclean.add(example);
    }
  }
}

/** Reports a thing that the scenario has created, and whose Delete the runtime has skipped. */
export function noteLostMark({ findings }: CheckContext, steps: readonly string[], thing: Thing): void {
  const problem = `The thing ${quote(thing)} has lost its mark, so the Delete has spared it. Every Update would fail.`;
  const rule = findings.playing === 'create' ? 'update' : findings.playing;
  findings.addViolation(rule, new Violation('unmarked', problem, [...steps], LOST_FIX));
  findings.addLeftover(quote(thing), STAYS_UNMARKED);
}
