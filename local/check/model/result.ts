/** The result of a check, as users receive it. */
import { Harm } from './causes';
import { RuleName } from './rule-book';

/** What a check has shown: a bug, no bug, or too little to know. */
export type Verdict = 'bug' | 'no-bug' | 'unchecked';

/** What `checkHandler` found. */
export interface CheckResult {
  /** Whether the check found a bug, found none, or could not check the handler. */
  readonly verdict: Verdict;
  /** The rules that hold. */
  readonly passed: readonly RuleName[];
  /** The rules that were not checked, each with the reason. */
  readonly skipped: readonly { readonly rule: RuleName; readonly reason: string }[];
  /** The rules that do not hold. */
  readonly broken: readonly BrokenRule[];
  /** The causes of the broken rules, worst first. One bug usually breaks several rules. */
  readonly findings: readonly Finding[];
  /** What has kept the check from creating or deleting a thing, without showing a bug of the handler. */
  readonly obstacles: readonly Obstacle[];
  /** The things that the check created and could not delete, each with the reason. */
  readonly leftovers: readonly string[];
  /** Risks that break no rule. */
  readonly warnings: readonly string[];
  /** What the check may have left without being able to see it. For a setting, also whether that was restored. */
  readonly caveat?: string;
  /** How many rules were checked, and what would enable the others. It is the report's last line. */
  readonly coverage: string;
}

/** A rule that the handler breaks. */
export interface BrokenRule {
  readonly rule: RuleName;
  /** The requests that show the problem, each with its response. */
  readonly steps: readonly string[];
  readonly problem: string;
  readonly fix: string;
}

/** Something that the handler needs, and that its environment seems to lack. */
export interface Obstacle {
  /** The requests that have failed, each with its response. */
  readonly steps: readonly string[];
  readonly problem: string;
  readonly fix: string;
}

/** One cause of broken rules. */
export interface Finding {
  readonly harm: Harm;
  readonly title: string;
  /** The rules that it breaks. The steps and the problem are those of the first. */
  readonly rules: readonly [RuleName, ...RuleName[]];
  readonly steps: readonly string[];
  readonly problem: string;
  readonly fix: string;
  /** The rule to name in `skip` if the cause cannot be fixed. There is none for `create` or a missing response. */
  readonly optOut?: RuleName;
}
