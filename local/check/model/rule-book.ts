/** The rules that a safe handler follows, in the order of the result. docs/internals/check.md describes them. */
import { Cause } from './causes';

const MARK = 'Put an ownership mark on the thing, in a tag or a comment. {build the mark}';
export const IF_NO_PLACE = 'If the thing has a name but no place for a mark, {do without a mark}.';

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cfn-lambda-function-code-cfnresponsemodule.html */
export const LOG_STREAM = /^\d{4}\/\d\d\/\d\d\/.*\[.+\][0-9a-f]{32}$/;
export const LOG_STREAM_ID =
  'The physical ID is the name of a log stream. It changes with the execution environment, so an Update is followed ' +
  "by a Delete. Respond with the thing's name or ID instead. If you use AWS's response module, pass it as the fifth " +
  'argument of `send`.';

export const SECOND_OWNER_FIX = `${MARK}. Fail a Create or Update, and skip a Delete, if the thing has another mark or none. ${IF_NO_PLACE}`;

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html */
export const RESPONSE_FIX =
  'Respond to every request, and wait until the response is sent. If the work fails, catch the error, and respond ' +
  'with FAILED, a reason and a physical ID.';

/** advice.ts fills in the placeholders of each fix. */
export const RULES = {
  create: {
    statement: 'Every example can be created.',
    fix: 'Fix the handler or the example. The service must have what the example refers to, and no thing with its name.',
  },
  delete: {
    statement: 'A Delete removes the thing, so that it can be created again.',
    fix: '{On Delete}, remove everything that Create has created. If things are meant to stay, skip this rule.',
  },
  'repeated-delete': {
    statement: 'A second Delete succeeds.',
    fix: '{On Delete}, treat "not found" as success. Otherwise, a thing that is already gone blocks the stack\'s deletion.',
  },
  read: {
    statement: '`read` finds the thing while it exists, and nothing afterwards.',
    fix: 'Look the thing up by physicalResourceId, and return undefined if it does not exist.',
  },
  update: {
    statement: 'Updating to an example ends like creating it directly.',
    fix:
      '{On Update}, apply every property, reset those that were removed, and return all outputs. If a property cannot ' +
      'change in place, replace the thing: {replace the thing}.',
  },
  rollback: {
    statement: 'Rolling back a finished Update restores the thing.',
    fix:
      'Support every change in both directions. In a replacement, create a separate thing and leave the old one ' +
      'alone, because CloudFormation deletes one of the two. Never return a new ID for the same thing.',
  },
  'failed-update': {
    statement: 'Rolling back a failed Update keeps the thing.',
    fix:
      'Do not assume that the thing has the old properties, because in a rollback they are those of the failed ' +
      "Update. Compare the new properties with the thing's actual state, and keep its ID if it already matches. " +
      'For a change that you reject, docs/recipes/rejected-change.md shows how.',
  },
  'missing-thing': {
    statement: 'If the thing is gone, an Update fails or creates it again.',
    fix: '{On Update}, do not ignore "not found". {On Delete}, find the thing by its physical ID, not by its properties.',
  },
  'repeated-create': {
    statement: 'A Create that is delivered twice yields one thing.',
    fix:
      '{On Create}, first look for a thing that this resource has already created, by its ownership mark, and ' +
      `return its ID. If the service accepts a client token, you can pass {a token} instead. ${IF_NO_PLACE}`,
  },
  'cancelled-create': {
    statement: 'The Delete after a cancelled Create succeeds, and deletes nothing of another resource.',
    fix: '{On Delete}, succeed without deleting anything if the physical ID is unknown.',
  },
  'interrupted-create': {
    statement: 'An interrupted Create can be retried, and orphans nothing.',
    fix: `${MARK}. {On Create}, first look for a thing with this mark, and use it instead of creating another. ${IF_NO_PLACE}`,
  },
  'recreated-stack': {
    statement: 'An interrupted Create can be retried in a stack that was deleted and created again.',
    fix:
      'After a failed first deployment, the stack gets a new ID, which the ownership mark must survive. ' +
      `{build the mark}. {On Create}, adopt a thing with this mark. ${IF_NO_PLACE}`,
  },
  ownership: {
    statement: "A resource never takes over another resource's thing.",
    fix: SECOND_OWNER_FIX,
  },
  'late-delete': {
    statement: 'A late Delete leaves a newer thing alone.',
    fix: SECOND_OWNER_FIX,
  },
  await: {
    statement: 'No promise outlives a method.',
    fix: 'Await every promise. Otherwise the request succeeds even if the work fails, and Lambda freezes the work.',
  },
} as const;

/** The name of a rule that `checkHandler` checks. */
export type RuleName = keyof typeof RULES;

export function isRuleName(name: string): name is RuleName {
  return Object.hasOwn(RULES, name);
}

export const RULE_NAMES = Object.keys(RULES).filter(isRuleName);

/** Thrown by a scenario that shows a broken rule. */
export class Violation extends Error {
  /** @param steps the requests that show the problem */
  constructor(
    public override readonly cause: Cause,
    problem: string,
    public readonly steps: readonly string[],
    public readonly fix?: string,
  ) {
    super(problem);
  }
}

/** Thrown by a scenario that cannot decide whether its rule holds. */
export class Inconclusive extends Error {
  /** @param remedy what would let the check decide, as an imperative in lower case */
  constructor(
    reason: string,
    public readonly remedy?: string,
  ) {
    super(reason);
  }
}

/** Skips a rule that a handler without marks could pass only by taking over, or sparing, whatever thing has the name. */
export const WITHOUT_MARK = new Inconclusive('Without a mark, nothing shows which resource has created a thing.');

/** One run of a rule's scenario. A run that fails does not keep the others from running. */
export interface Run {
  /** Which examples it uses, such as `from examples[0] to examples[1]`, if the rule has a run for each change. */
  readonly label?: string;
  play(): Promise<void>;
}

/** The runs of a rule's scenario, or why it has none. */
export type Runs = readonly Run[] | Inconclusive;
