/**
 * Creates and deletes each example twice, before any other rule is checked.
 *
 * This checks the rules `create`, `delete` and `read`. It also shows what a directly created thing looks like, and
 * whether the handler manages a thing at all: one that only runs something has nothing to orphan or lose.
 */
import { attempt, Ending, recordEnding, tryOptionalStep } from './attempt';
import { STAYS } from './clean-up';
import { CheckContext, Visibility } from './context';
import { ExistingThings, getUnusedId } from './existing';
import { expectFound, expectMarked, NEEDS_FIND, NEEDS_MARK } from './marks';
import { noteMissingOutputs } from './missing-outputs';
import { play, Result, Scenario } from './scenario';
import { inNewStack, inOtherStack } from './stacks';
import { Blocked, findGap, findMissing, isStop, NO_CREATE } from '../failures/obstacles';
import { isNamed } from '../model/advice';
import { Cause } from '../model/causes';
import { Inconclusive, LOG_STREAM, RuleName, Violation } from '../model/rule-book';
import { Example, nameLookup, quote } from '../model/subject';
import { Snapshot } from '../values/compare';

export interface Survey extends CheckContext {
  /** The examples that can be created and deleted. */
  readonly examples: readonly [Example, ...Example[]];
  /** The reason to skip the rules that depend on whether a thing exists. Undefined if the check can see that. */
  readonly skipReason?: Inconclusive;
  /** Whether the author has opted out of `ownership`, which covers every scenario with a second owner. */
  readonly sharesThings: boolean;
  /** Whether the author has opted out of `late-delete`, which only a handler with marks can pass. */
  readonly mayLackMark: boolean;
}

type Seen = Pick<Survey, 'visibility' | 'skipReason'>;

/** One example's turn in the survey. */
interface Turn extends CheckContext {
  readonly example: Example;
  readonly existing: ExistingThings;
  /** The examples whose first Create has succeeded. */
  readonly everCreated: Set<Example>;
}

const KEPT = new Inconclusive('The handler does not delete anything.');
const ALWAYS_EXISTS = new Inconclusive('The thing is a setting, which always exists.');

const UNSTABLE_ID =
  'An Update without changes returned a new physical ID, so CloudFormation sends a Delete for the old one. ' +
  'If both IDs name the same thing, that deletes it. Return the ID of the request.';
const FIX_READ_OR_DELETE = 'Remove the thing in delete, and return undefined from read once it is gone.';
const CANNOT_RECREATE = 'The thing cannot be created again after a Delete.';

/** Whether things are meant to exist after their Delete. */
export function thingsStay({ skipReason }: Seen): boolean {
  return skipReason === KEPT || skipReason === ALWAYS_EXISTS;
}

/** @returns the reason to skip the other rules, if no example can be created and deleted */
export async function takeSurvey(start: Omit<Survey, 'skipReason'>): Promise<Survey | Inconclusive> {
  const { findings, examples } = start;
  const existing = await ExistingThings.expectNone(start, examples);

  const baselines = new Map<Example, readonly Snapshot[]>();
  let seen: Seen | undefined;
  const everCreated = new Set<Example>();
  const endings = new Map<Example, Ending>();
  for (const example of examples) {
    const turn = { ...start, example, existing, baselines, everCreated };
    const ending = await attempt(turn, async () => {
      const isFirst = seen === undefined;
      seen ??= await chooseVisibility(turn);
      baselines.set(example, await createTwice({ ...turn, ...seen }, isFirst));
    });
    if (ending === undefined) continue;

    endings.set(example, ending);
    // A thing that stays would make the next Create fail, too.
    if (everCreated.has(example) || ending === NEEDS_MARK || ending === NEEDS_FIND || isStop(ending)) break;
  }

  const [first, ...others] = baselines.keys();
  const reasons = [...endings].map(([{ label }, ending]) => {
    const blamed = first === undefined ? blameService(ending) : ending;
    return recordEnding(findings, 'create', blamed, `with ${label}`) ?? askToFix('create');
  });

  if (findings.hasCause('unmarked')) return NEEDS_MARK;
  if (findings.hasCause('unfound')) return NEEDS_FIND;

  const stopped = reasons.find(isStop);
  const [obstacle] = reasons;
  findings.decide('create', obstacle ?? 'passed');
  if (stopped !== undefined) return stopped;
  if (seen === undefined || first === undefined) return obstacle ?? KEPT;

  findings.decide('delete', seen.skipReason ?? 'passed');
  // The runtime has called `find` after each Create, and before the next one.
  if (isNamed(findings.api)) findings.decide('read', seen.skipReason ?? 'passed');

  const unused = examples.filter((example) => !baselines.has(example)).map(({ label }) => label);
  if (unused.length > 0) findings.warn(`The other rules were checked without ${unused.join(' and ')}.`);
  return { ...start, ...seen, baselines, examples: [first, ...others] };
}

/** A failed Create is the handler's fault only if another example has been created and deleted. */
function blameService(ending: Ending): Ending {
  return ending instanceof Violation ? new Blocked(NO_CREATE, ending.steps.join('\n')) : ending;
}

/** @param isFirst whether `chooseVisibility` has already created and deleted this example */
async function createTwice(turn: Turn & Seen, isFirst: boolean): Promise<readonly Snapshot[]> {
  const { example } = turn;
  return play(turn, async (scenario) => {
    const created = await (isFirst ? scenario.create(example) : createFirst(turn, scenario));
    if (!created.ok) {
      scenario.steps.unshift(`Create ${example.label} -> SUCCESS`, 'Delete -> SUCCESS');
      stop(turn, scenario, 'kept-by-delete', CANNOT_RECREATE);
    }

    await expectObserved(turn, scenario, created);
    const first = await scenario.capture(created);
    await expectDeleted(turn, scenario, created);

    // In another stack, the handler cannot adopt a thing that the Delete has left.
    const locate = thingsStay(turn) ? inNewStack : inOtherStack;
    const again = await scenario.create(example, 'in a new stack', locate(scenario.resource));
    if (!again.ok) stop(turn, scenario, 'kept-by-delete', CANNOT_RECREATE);
    return [first, await scenario.capture(again)];
  });
}

/** Tries `observe`, `read` and an Update, in this order. Each must find a new thing, and none after its Delete. */
async function chooseVisibility(turn: Turn): Promise<Seen> {
  const { subject, observe, findings, example } = turn;
  return play(turn, async (scenario): Promise<Seen> => {
    const { resource } = scenario;
    const unused = { resource, example, physicalId: getUnusedId(resource), ok: true };
    const readUnused = await tryRead(turn, scenario, unused);

    const created = await createFirst(turn, scenario);
    await expectObserved(turn, scenario, created);
    const readBefore = await tryRead(turn, scenario, created);
    const stepsBefore = [...scenario.steps];

    await expectDeleted(turn, scenario, created);
    const readAfter = await tryRead(turn, scenario, created);

    // A `read` that only supplies outputs finds any ID.
    const state = observe ? 'observe' : readBefore === true && readUnused !== true ? 'read' : undefined;
    const stays = state === 'observe' ? (await scenario.look(created, state)) !== undefined : readAfter === true;
    if (state !== undefined && stays) {
      if (!subject.lacksDelete && !findings.isDecided('delete')) {
        findings.addLeftover(quote(created), STAYS);
        const fix = state === 'read' ? FIX_READ_OR_DELETE : undefined;
        stop(turn, scenario, 'kept-by-delete', `${nameLookup(subject, state)} still finds the thing.`, fix);
      }

      const reason = turn.earlier?.isSetting(created) ? ALWAYS_EXISTS : KEPT;
      if (reason === KEPT) findings.warn(`${KEPT.message} What the check has created stays.`);
      findings.decide('read', reason);
      return { visibility: { state }, skipReason: reason };
    }

    const steps = [...scenario.steps];
    const isReadUsable = state !== 'read' || readAfter === false;
    const isSeen = state !== undefined && isReadUsable;
    // Only an Update shows whether a log stream's name stays the ID.
    const byUpdate =
      !isSeen || LOG_STREAM.test(created.physicalId) ? await tryOptionalStep(async () => tryUpdate(turn)) : undefined;
    const existence = isSeen ? state : byUpdate;
    const unseen = new Inconclusive('The check cannot see a thing.', `use ${subject.nameOption('observe')}`);
    const skipReason = subject.lacksDelete ? KEPT : unseen;
    const visibility: Visibility = { state: isReadUsable ? state : undefined, existence };
    const seen = { visibility, skipReason: existence === undefined ? skipReason : undefined };
    if (isNamed(findings.api)) return seen;

    const reject = (problem: string, shown: readonly string[]): void => {
      const gap = findGap(problem);
      if (gap === undefined) findings.addViolation('read', new Violation('wrong-read', problem, shown));
      else findings.decide('read', new Blocked(gap, problem));
    };

    if (subject.read === undefined) {
      findings.decide('read', new Inconclusive(explainMissingRead(turn)));
    } else if (typeof readBefore === 'string') reject(readBefore, stepsBefore);
    else if (typeof readAfter === 'string') reject(readAfter, steps);
    else if (existence === undefined) findings.decide('read', skipReason);
    else if (!readBefore) reject('read does not find the new thing.', stepsBefore);
    else if (readAfter) reject('read still finds the thing.', steps);
    else findings.decide('read', 'passed');

    return seen;
  });
}

/** The check sees a handler's methods only in its own process, and only if no wrapper hides them. */
function explainMissingRead({ subject, findings }: Turn): string {
  if (findings.api === 'custom_resource_kit') return 'The check cannot call a `read` method in Python.';
  const hidesMethods = findings.usesRuntime && subject.api === 'plain';
  return hidesMethods
    ? 'Only checkHandler can call a `read` method, and only if it gets the handler without a wrapper.'
    : 'The check has no `read` method to call.';
}

/** @returns whether `read` finds the thing, or the problem if it throws. Undefined if there is no `read`. */
async function tryRead({ subject }: Turn, scenario: Scenario, thing: Result): Promise<boolean | string | undefined> {
  if (subject.read === undefined) return undefined;
  return scenario.look(thing, 'read').then(
    (found) => found !== undefined,
    (error: Error) => error.message,
  );
}

/** Finds out whether an Update without changes keeps an existing thing, and fails for a deleted one. */
async function tryUpdate(turn: Turn): Promise<'update' | undefined> {
  const { example, subject, findings } = turn;
  return play(turn, async (scenario) => {
    const created = await scenario.create(example);
    if (!created.ok) return undefined;

    const { ok, physicalId } = await scenario.update(created, example);
    const isUnstable = ok && physicalId !== created.physicalId && !LOG_STREAM.test(physicalId);
    if (isUnstable && !subject.lacksDelete) findings.warn(UNSTABLE_ID);

    if (!ok || physicalId !== created.physicalId || !(await scenario.delete(created)).ok) return undefined;
    return (await scenario.update(created, example)).ok ? undefined : ('update' as const);
  });
}

async function createFirst(turn: Turn, scenario: Scenario): Promise<Result> {
  const created = await scenario.create(turn.example);
  if (created.ok) turn.everCreated.add(turn.example);
  if (created.ok && turn.example === turn.examples[0]) noteMissingOutputs(turn, scenario, created);
  expectFound(turn, scenario, created);
  await expectMarked(turn, scenario, created);
  await turn.existing.claim(scenario, created);
  if (created.ok) return created;
  if (created.lacksResponse) throw askToFix('create');
  const missing = findMissing(created.reason ?? '');
  if (missing !== undefined) throw new Blocked(missing, scenario.lastStep);
  throw new Violation('create-fails', 'The Create failed, unlike that of another example.', [...scenario.steps]);
}

async function expectObserved(turn: Turn, scenario: Scenario, created: Result): Promise<void> {
  if (turn.observe === undefined || (await scenario.look(created, 'observe')) !== undefined) return;
  turn.command?.expectTrusted(quote(created), scenario.quoteLogs());

  const problem = `The Create succeeded, but observe finds no thing.${turn.command?.quoteLastError() ?? ''}`;
  const fix = 'Try observe on a thing that exists. {match the ID}.';
  const violation = new Violation('create-fails', problem, [...scenario.steps], fix);
  turn.findings.addViolation('create', violation, `with ${turn.example.label}`);
  turn.findings.warn(`If the thing ${quote(created)} existed before, the Create may have overwritten it.`);

  // Each further example would be one more thing that the check cannot see, and does not delete.
  throw new Inconclusive('They need a thing that observe finds.', 'fix "create"');
}

async function expectDeleted(turn: Turn, scenario: Scenario, created: Result): Promise<void> {
  const { ok, reason = '' } = await scenario.delete(created);
  if (ok) {
    turn.proven.add(turn.example);
    return;
  }

  // The Create of a handler that only cleans up succeeds without the bucket that its Delete needs.
  const missing = turn.observe === undefined && turn.subject.read === undefined ? findMissing(reason) : undefined;
  if (missing !== undefined) throw new Blocked(missing, scenario.lastStep);

  turn.findings.addLeftover(quote(created), reason);
  stop(turn, scenario, 'delete-fails', 'The Delete failed, so the stack cannot be deleted.');
}

/** Ends the survey, because every other scenario depends on `delete`. */
function stop(turn: Turn, scenario: Scenario, cause: Cause, problem: string, fix?: string): never {
  const { findings, example } = turn;
  findings.addViolation('delete', new Violation(cause, problem, [...scenario.steps], fix), `with ${example.label}`);
  throw findings.isBroken('delete') ? askToFix('delete') : new Inconclusive(problem);
}

function askToFix(rule: RuleName): Inconclusive {
  return new Inconclusive(`Fix the rule "${rule}" first.`, `fix "${rule}"`);
}
