/** Collects what the check finds. */
import { decideVerdict } from './verdict';
import { CALLING_FIND, MARK_NOT_SHOWN, MISSING_AWAIT, RECEIVED, THING_NOT_SHOWN } from '../../../lambda/shared/phrases';
import { isRecord } from '../../shared/json';
import { hasLogged } from '../failures/logged-error';
import { Blocked } from '../failures/obstacles';
import { HandlerApi, formatAdvice, formatFix, isNamed } from '../model/advice';
import { Cause, CAUSES, groupByCause } from '../model/causes';
import { BrokenRule, CheckResult, Finding, Obstacle } from '../model/result';
import { Inconclusive, RULE_NAMES, RuleName, RULES, Violation } from '../model/rule-book';
import { Example } from '../model/subject';
import { ShownValues } from '../values/shown-values';

const MAX_LISTED_IDS = 5;

/** A violation of a rule in one of its runs. */
interface Breach extends Pick<Violation, 'cause' | 'message' | 'steps'> {
  readonly rule: RuleName;
  readonly fix: string;
  readonly label?: string;
  /** The rule whose scenario has shown it. The cleanup of any scenario can break `delete`. */
  readonly during: RuleName;
}

export class Findings {
  /** Whether the handler has logged as this package's runtime does. Only that runtime watches promises. */
  public usesRuntime = false;
  /** Whether a named handler has rejected a taken name as only one without marks does. */
  public lacksMark = false;
  /** The rule whose scenario is being played. */
  public playing: RuleName = 'create';
  public readonly values: ShownValues;
  /** Whether the handler has logged as only a named handler does. */
  private logsAsNamed = false;
  private readonly verdicts = new Map<RuleName, Inconclusive | 'passed'>();
  private breaches: Breach[] = [];
  private readonly obstacles = new Map<string, Obstacle>();
  private readonly ids = new Set<string>();
  private readonly caveats = new Set<string>();
  private readonly leftovers = new Map<string, string>();
  private readonly warnings = new Set<string>();

  /** @param knownApi what the handler is written with, as far as that shows before its first request */
  constructor(
    examples: readonly Example[],
    private readonly knownApi: HandlerApi,
  ) {
    this.values = new ShownValues(examples);
  }

  get api(): HandlerApi {
    if (isNamed(this.knownApi)) return this.knownApi;
    if (this.logsAsNamed) return this.usesRuntime ? 'defineNamedHandler' : 'NamedHandler';
    return this.usesRuntime ? 'defineHandler' : this.knownApi;
  }

  /** Records a rule's verdict, unless it already has one. */
  decide(rule: RuleName, verdict: Inconclusive | 'passed'): void {
    if (!this.isDecided(rule)) this.verdicts.set(rule, verdict);
  }

  /** Skips every rule that has no verdict yet. */
  skipOthers(reason: Inconclusive): void {
    for (const rule of RULE_NAMES) this.decide(rule, reason);
  }

  /**
   * Records that a rule is broken, even if it had passed. A skipped rule stays skipped.
   *
   * @param label which examples show it. Only the first violation with a cause and a label is kept
   */
  addViolation(rule: RuleName, { cause, message, steps, fix = RULES[rule].fix }: Violation, label?: string): void {
    const isKnown = this.breaches.some(
      (breach) => breach.rule === rule && breach.cause === cause && breach.label === label,
    );
    if (isKnown || this.verdicts.get(rule) instanceof Inconclusive) return;
    this.breaches.push({
      rule,
      cause,
      message,
      steps,
      fix: formatFix(cause, fix, this.api),
      label,
      during: this.playing,
    });
  }

  countViolations(): number {
    return this.breaches.length;
  }

  /** Keeps this many violations. Of the later ones, it keeps those that no failure of a service can cause. */
  withdrawViolations(count: number): void {
    this.breaches = this.breaches.filter(
      ({ cause }, index) => index < count || cause === 'no-response' || cause === 'missing-await',
    );
  }

  /** Requests that lack the same thing are one obstacle. */
  addObstacle({ message: problem, remedy = '', step, lack }: Blocked): void {
    const steps = [...new Set(this.obstacles.get(problem)?.steps).add(step)];
    const fixes = [`${remedy.charAt(0).toUpperCase()}${remedy.slice(1)}.`];
    if (lack.namedFix !== undefined && isNamed(this.api)) fixes.push(formatAdvice(lack.namedFix, this.api));
    this.obstacles.set(problem, { steps, problem, fix: fixes.join(' ') });
  }

  /**
   * Turns the finding about a second owner into a warning. The rules that are only about it count as unchecked.
   *
   * @param option how the user asks for the finding
   */
  excuseSecondOwner(option: string): void {
    if (!this.breaches.some(({ cause }) => cause === 'second-owner')) return;

    const isExcused = ({ cause, during }: Breach): boolean =>
      cause === 'second-owner' || (cause === 'missed-after-update' && during === 'ownership');
    const excused = this.breaches.filter(isExcused);
    this.breaches = this.breaches.filter((breach) => !isExcused(breach));

    const unchecked = new Inconclusive('Only a warning for a handler that does not use this library.', `use ${option}`);
    for (const { rule } of excused) {
      this.decide(rule, rule === 'ownership' || rule === 'late-delete' ? unchecked : 'passed');
    }
    this.warn(`${CAUSES['second-owner'].title} To see the requests and the fix, use ${option}.`);
  }

  isDecided(rule: RuleName): boolean {
    return this.verdicts.has(rule) || this.isBroken(rule);
  }

  /** @param label limits the question to one run */
  isBroken(rule: RuleName, label?: string): boolean {
    return this.breaches.some((breach) => breach.rule === rule && (label === undefined || breach.label === label));
  }

  hasCause(cause: Cause): boolean {
    return this.breaches.some((breach) => breach.cause === cause);
  }

  hasPassed(rule: RuleName): boolean {
    return this.verdicts.get(rule) === 'passed' && !this.isBroken(rule);
  }

  /** Lists why each skipped rule is skipped. */
  listSkipped(): readonly Inconclusive[] {
    return [...this.verdicts.values()].filter((verdict) => verdict !== 'passed');
  }

  /** Records the ID of a thing that the handler has created, in quotes. */
  noteId(id: string): void {
    this.ids.add(id);
  }

  /** Lists the IDs that the handler has returned, so that the user can look for them. */
  listIds(): string {
    const more = this.ids.size > MAX_LISTED_IDS ? ` and ${this.ids.size - MAX_LISTED_IDS} more` : '';
    return `${[...this.ids].slice(0, MAX_LISTED_IDS).join(', ')}${more}`;
  }

  /** Records what may be left, although the check cannot see it. */
  addCaveat(caveat: string): void {
    this.caveats.add(caveat);
  }

  addLeftover(id: string, reason: string): void {
    if (!this.leftovers.has(id)) this.leftovers.set(id, reason);
  }

  /** Without visibility, a Delete may also have failed because another one had already removed the thing. */
  addPossibleLeftover(id: string, reason: string): void {
    if (!this.leftovers.has(id)) this.warn(`${id} may not be deleted: ${reason}`);
  }

  warn(warning: string): void {
    this.warnings.add(warning);
  }

  /** Warns with words that are all the check's own. */
  advise(advice: string): void {
    this.warn(formatAdvice(advice, this.api));
  }

  /** Learns from a request's logs what the handler is written with. */
  recognizeApi(logs: readonly unknown[]): void {
    this.usesRuntime ||= logs.filter(isRecord).some((entry) => entry.message === RECEIVED && 'RequestType' in entry);
    this.logsAsNamed ||= [CALLING_FIND, MARK_NOT_SHOWN, THING_NOT_SHOWN].some((phrase) => hasLogged(logs, phrase));
  }

  /** Looks for the runtime's warning of a missing `await`, and returns whether there is one. */
  findMissingAwait(logs: readonly unknown[], steps: readonly string[]): boolean {
    const entries = logs.filter(isRecord);
    const warning = entries.find(({ level, message }) => level === 'warn' && String(message).endsWith(MISSING_AWAIT));
    if (warning !== undefined) {
      this.addViolation('await', new Violation('missing-await', String(warning.message), steps.slice(-1)));
    }
    return warning !== undefined;
  }

  /** @param blindSpot what the check cannot know about the things that it has created */
  toResult(coverage: string, blindSpot?: string): CheckResult {
    const mask = (message: string): string => this.values.mask(message);
    const verdicts = RULE_NAMES.map((rule) => ({ rule, verdict: this.verdicts.get(rule) }));
    const caveats = [...this.caveats, ...(blindSpot === undefined ? [] : [blindSpot])].map(mask);

    // `ownership` shows the everyday case of its cause.
    const breaches = [...this.breaches].sort((a, b) => Number(b.rule === 'ownership') - Number(a.rule === 'ownership'));
    const findings = groupByCause(breaches).map((group) => this.toFinding(group));

    const seen: Omit<CheckResult, 'verdict'> = {
      passed: RULE_NAMES.filter((rule) => this.hasPassed(rule)),
      skipped: verdicts.flatMap(({ rule, verdict }) =>
        verdict instanceof Inconclusive ? [{ rule, reason: mask(verdict.message) }] : [],
      ),
      broken: RULE_NAMES.flatMap((rule) => {
        const own = this.breaches.filter((breach) => breach.rule === rule);
        // A missing response is recorded first, but the scenario's own violation says more.
        const [first, ...others] = own.sort(
          (a, b) => Number(a.cause === 'no-response') - Number(b.cause === 'no-response'),
        );
        return first === undefined ? [] : [{ rule, ...this.merge(first, others) }];
      }),
      findings,
      obstacles: [...this.obstacles.values()].map((obstacle) => ({ ...obstacle, steps: obstacle.steps.map(mask) })),
      leftovers: [...this.leftovers].map(([id, reason]) => mask(`${id}: ${reason}`)),
      warnings: [...this.warnings].filter((warning) => !findings.some(({ fix }) => fix === warning)).map(mask),
      ...(caveats.length > 0 && { caveat: caveats.join('\n') }),
      coverage,
    };
    return { verdict: decideVerdict(seen), ...seen };
  }

  private toFinding([first, ...others]: readonly [Breach, ...Breach[]]): Finding {
    const { rule, cause } = first;
    const { harm, title } = CAUSES[cause];
    const further = [...new Set(others.map((other) => other.rule))].filter((other) => other !== rule);
    const optOut = cause === 'second-owner' && rule !== 'late-delete' ? 'ownership' : rule;
    const shown = this.merge(
      first,
      others.filter((other) => other.rule === rule),
    );

    return {
      harm,
      title,
      rules: [rule, ...further],
      ...shown,
      ...(optOut !== 'create' && cause !== 'no-response' && cause !== 'unmarked' && { optOut }),
    };
  }

  /** Shows the requests of the first violation, and the problem of each one with other examples. */
  private merge({ steps, message, fix }: Breach, others: readonly Breach[]): Omit<BrokenRule, 'rule'> {
    const also = others.flatMap((other) => (other.label ? [`Also ${other.label}: ${other.message}`] : []));
    return {
      steps: steps.map((step) => this.values.mask(step)),
      problem: this.values.mask([message, ...also].join('\n')),
      fix,
    };
  }
}
