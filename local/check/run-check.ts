/** Checks every rule against one handler. `checkHandler` and the CLI's `check` differ only in their `Subject`. */
import { getErrorMessage } from '../shared/json';
import { isStop } from './failures/obstacles';
import { CheckResult } from './model/result';
import { Inconclusive, isRuleName, RULE_NAMES, RuleName, Runs } from './model/rule-book';
import { EarlierValues } from './observe/earlier-values';
import { GeneratedOutputs } from './observe/generated-outputs';
import { attempt, recordEnding } from './play/attempt';
import { CheckContext } from './play/context';
import { getUnusedId } from './play/existing';
import { NEEDS_MARK } from './play/marks';
import { Survey, takeSurvey, thingsStay } from './play/survey';
import { Findings } from './report/findings';
import { checkFailedUpdate, checkMissingThing, checkRollback, checkUpdate } from './rules/changes';
import { checkLateDelete, checkOwnership } from './rules/owners';
import { checkRealFailure } from './rules/real-failure';
import * as repeats from './rules/repeats';
import { warnOfStuckRollback } from './rules/stuck-rollback';

export interface Check
  extends Pick<CheckContext, 'subject' | 'observe' | 'ownIds' | 'command' | 'announce' | 'signal'>,
    Pick<Survey, 'examples' | 'ignore'> {
  /** The author's reason for each rule that is not to be checked. */
  readonly skip: Readonly<Partial<Record<string, string>>>;
  /** The rules that the author asks for, although they are only warnings for this handler. */
  readonly required: readonly string[];
  /** Further values that the report must not show. */
  readonly secrets?: readonly string[];
  onRule?(rule: RuleName): void;
}

type ListRuns = (survey: Survey) => Runs;

/** The survey decides the other rules, except for `await`, which every request is watched for. */
const SCENARIOS: readonly (readonly [RuleName, ListRuns])[] = [
  ['repeated-delete', once(repeats.checkRepeatedDelete)],
  ['update', checkUpdate],
  ['rollback', checkRollback],
  ['failed-update', followWith(checkFailedUpdate, checkRealFailure)],
  ['missing-thing', checkMissingThing],
  ['repeated-create', once(repeats.checkRepeatedCreate)],
  ['cancelled-create', once(repeats.checkCancelledCreate)],
  ['interrupted-create', once(repeats.checkInterruptedCreate)],
  ['recreated-stack', once(repeats.checkRecreatedStack)],
  ['ownership', checkOwnership],
  ['late-delete', once(checkLateDelete)],
];

function once(play: (survey: Survey) => Promise<void>): ListRuns {
  return (survey) => [{ play: async () => play(survey) }];
}

function followWith(listRuns: ListRuns, play: (survey: Survey) => Promise<void>): ListRuns {
  return (survey) => {
    const runs = listRuns(survey);
    return runs instanceof Inconclusive ? runs : [...runs, { play: async () => play(survey) }];
  };
}

/** @returns the problem with an opt-out, or undefined if it is valid */
export function findSkipProblem(rule: string, reason: unknown): string | undefined {
  const allowed = RULE_NAMES.filter((name) => name !== 'create');
  if (!allowed.some((name) => name === rule)) return `cannot name "${rule}". Use one of: ${allowed.join(', ')}`;
  return typeof reason === 'string' && reason.trim() !== '' ? undefined : `requires a reason for "${rule}"`;
}

/** @returns the problem with a rule that the author asks for, or undefined if it is valid */
export function findRequireProblem(rule: unknown, skip: object): string | undefined {
  if (rule !== 'ownership') {
    return `cannot name ${JSON.stringify(rule)}. Every rule except "ownership" is always required`;
  }
  return rule in skip ? 'names "ownership", which is also skipped. Remove one of the two' : undefined;
}

/** @throws if an example's thing already exists. After the cleanup, also if the signal fires, or `observe` fails before a bug is seen */
export async function runCheck(check: Check): Promise<CheckResult> {
  const { subject, skip } = check;
  const findings = new Findings(check.examples, subject.api);
  findings.values.hideSecretsIn({ secrets: check.secrets });

  for (const [rule, reason] of Object.entries({ 'late-delete': skip.ownership, ...skip })) {
    if (isRuleName(rule) && reason !== undefined) findings.decide(rule, new Inconclusive(reason));
  }
  if (subject.warning !== undefined) findings.warn(subject.warning);

  try {
    const survey = await checkRules(check, findings);
    check.signal?.throwIfAborted();
    excuseSecondOwner(check, findings);

    // The Deletes of a service that has stopped could not restore anything.
    const restored = findings.listSkipped().some(isStop) ? undefined : survey?.earlier?.judge(survey, check.ignore);
    const caveat = restored ?? (survey && describeBlindSpot(survey));
    return findings.toResult(describeCoverage(findings, survey), caveat);
  } catch (error) {
    excuseSecondOwner(check, findings);

    // `observe` worked until now, so the bugs so far are real.
    if (findings.countViolations() > 0 && !check.signal?.aborted) {
      const stopped = new Inconclusive('The check has stopped.', `correct ${subject.nameOption('observe')}`);
      findings.skipOthers(stopped);
      return findings.toResult(describeCoverage(findings, undefined), getErrorMessage(error));
    }

    const { leftovers, warnings, caveat = [] } = findings.toResult('');
    const left = leftovers.map((leftover) => `Not deleted: ${leftover}`).concat(warnings, caveat);
    // No `cause`, because a test runner would print it without masking secrets.
    throw new Error([findings.values.mask(getErrorMessage(error)), ...left].join('\n'));
  }
}

/** Hardly any handler without this library has an ownership mark, and few of their things ever get a second owner. */
function excuseSecondOwner({ subject, required }: Check, findings: Findings): void {
  if (findings.api !== 'plain' || required.includes('ownership')) return;
  findings.excuseSecondOwner(subject.formatRequire('ownership'));
}

/** @returns undefined if no example can be created and deleted */
async function checkRules(check: Check, findings: Findings): Promise<Survey | undefined> {
  check.onRule?.('create');

  const { observe, examples, subject, skip } = check;
  const mayBeSetting = observe !== undefined && skip.delete !== undefined;
  const survey = await takeSurvey({
    ...check,
    findings,
    visibility: {},
    baselines: new Map(),
    cleared: new Set(),
    proven: new Set(),
    unclean: new Set(),
    failedRequests: [],
    failedWithoutThing: [],
    generated: new GeneratedOutputs(check.ignore, subject.secretOutputs),
    earlier: mayBeSetting ? await EarlierValues.record(observe, examples, getUnusedId(subject.resource)) : undefined,
    sharesThings: skip.ownership !== undefined,
    mayLackMark: (skip['late-delete'] ?? skip.ownership) !== undefined,
  });
  if (survey instanceof Inconclusive) {
    findings.skipOthers(survey);
    return undefined;
  }

  check.command?.markProven();
  for (const [rule, listRuns] of SCENARIOS) {
    if (findings.isDecided(rule) && !findings.isBroken(rule)) continue;
    check.onRule?.(rule);

    findings.playing = rule;
    const undecided = await playRuns(rule, listRuns, survey);
    findings.decide(rule, undecided ?? 'passed');

    // A thing without its mark stays, and would be in the way of every further scenario.
    const stop = findings.hasCause('unmarked') ? NEEDS_MARK : undecided;
    if (stop === NEEDS_MARK || isStop(stop)) {
      findings.skipOthers(stop);
      return survey;
    }
  }

  for (const warning of survey.generated.describeChangedSecrets()) findings.warn(warning);
  await warnOfStuckRollback(survey);

  if ('bun' in process.versions) {
    findings.decide('await', new Inconclusive('Bun cannot watch promises.', 'use Node.js'));
  }
  const unwatched = new Inconclusive(
    subject.isPython ? 'Python has no promises.' : 'Only defineHandler watches promises.',
  );
  findings.decide('await', findings.usesRuntime ? 'passed' : unwatched);
  return survey;
}

/** @returns why the first undecided run is undecided. A rule passes only if all of its runs do */
async function playRuns(rule: RuleName, listRuns: ListRuns, survey: Survey): Promise<Inconclusive | undefined> {
  let undecided: Inconclusive | undefined;
  const runs = listRuns(survey);
  if (runs instanceof Inconclusive) return runs;

  for (const { label, play } of runs) {
    const ending = await attempt(survey, play);
    if (ending === undefined) continue;

    const reason = recordEnding(survey.findings, rule, ending, label);
    if (isStop(reason)) return reason;
    undecided ??= reason;
    // Further runs without a label would add nothing to the report.
    if (reason === undefined && label === undefined) break;
  }

  return undecided;
}

function describeCoverage(findings: Findings, survey: Survey | undefined): string {
  const remedies = findings.listSkipped().map(({ remedy }) => remedy);
  const count = (remedy?: string): number => remedies.filter((candidate) => candidate === remedy).length;
  const checked = `Checked ${RULE_NAMES.length - remedies.length} of ${RULE_NAMES.length} rules`;
  const isShallow = survey !== undefined && survey.observe === undefined && findings.hasPassed('update');

  return [
    isShallow
      ? `${checked}, but without ${survey.subject.nameOption('observe')}, an ignored change can pass.`
      : `${checked}.`,
    ...[...new Set(remedies)].flatMap((remedy) => (remedy ? [`To check ${count(remedy)} more, ${remedy}.`] : [])),
    ...(count() === 0 ? [] : [`${count()} ${count() === 1 ? 'is' : 'are'} opted out or not applicable.`]),
  ].join(' ');
}

function describeBlindSpot(survey: Survey): string | undefined {
  const { visibility, findings } = survey;
  if (visibility.existence === 'observe' || visibility.existence === 'read') return undefined;
  const ids = `The handler returned the IDs ${findings.listIds()}.`;
  if (thingsStay(survey)) return `Whatever the check has created or changed stays. ${ids}`;
  return `The check cannot know whether it has left a thing, or deleted one that existed before. ${ids}`;
}
