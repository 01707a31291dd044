/** `checkHandler` checks a handler in the current process against the rules in rule-book.ts. */
import { getErrorMessage, isRecord } from '../shared/json';
import { CheckResult } from './model/result';
import { RuleName, WITHOUT_MARK } from './model/rule-book';
import { Example } from './model/subject';
import { AFTER_REJECTION } from './play/clean-up';
import { formatResult } from './report/report';
import { findRequireProblem, findSkipProblem, runCheck } from './run-check';
import { InProcessSubject } from './subjects/in-process-subject';
import { describeType } from '../../lambda/shared/values';
import { LambdaFunction } from '../in-process/call-handler';
import { checkOptions, LocalResourceOptions } from '../in-process/options';
import { findContractType, ProviderHandlers, toLambdaFunction } from '../in-process/provider-framework';
import { SERVICE_TOKEN, toSentProperties } from '../in-process/raw-events';
import { DEFAULT_RESOURCE_TYPE } from '../in-process/resource-type';

/** Options for `checkHandler`. */
export interface CheckHandlerOptions<P extends object = object>
  extends Pick<
    LocalResourceOptions,
    'resourceType' | 'logicalResourceId' | 'context' | 'onLog' | 'allowAwsCredentials'
  > {
  /**
   * Valid sets of properties. The check creates each one, and updates from each to the next.
   *
   * Let them cover each kind of change: one in place, one that removes an optional property, and one that replaces the
   * thing. The check creates and deletes these things many times. If `observe` or `read` finds that one already
   * exists, it stops before its first request. Without either, it cannot look, and warns of that first. Use
   * names that are free.
   */
  readonly examples: readonly P[];

  /**
   * Returns the thing as its service has it, or `undefined` if it does not exist. It may be async.
   *
   * Before the first Create, the ID is unknown, so the check passes an unused ID and each property value. If the ID is
   * derived from a name, as an ARN is, find the thing by its properties.
   *
   * @default - the check sees only responses, and what `read` returns. It skips the rules that it cannot decide
   */
  readonly observe?: (physicalResourceId: string, properties: P) => unknown;

  /**
   * The rules that cannot hold for this service, each with the reason.
   *
   * `ownership` covers every scenario with a second owner, and `late-delete` only those that need an ownership mark.
   * `delete` allows the check to change a setting, which is a thing that always exists. With `observe`, it reports
   * whether a Delete restores that. Skip it also if the handler keeps its data on purpose. The check then does not look
   * for existing things, and may overwrite them.
   *
   * @default - every rule is checked
   */
  readonly skip?: { readonly [Rule in Exclude<RuleName, 'create'>]?: string };

  /**
   * The rules that must hold, although they are otherwise only warnings. That applies to `ownership`, for a handler
   * that does not use `defineHandler`.
   *
   * @default - for such a handler, a second owner that can delete the thing is a warning
   */
  readonly require?: readonly 'ownership'[];

  /**
   * The names of outputs and observed fields that may differ between an updated thing and a directly created one.
   *
   * @default - only generated values, times and version numbers may differ
   */
  readonly ignore?: readonly string[];

  /**
   * The name of the stack in the requests. Do not use that of a deployed stack, whose things the handler would adopt.
   *
   * @default CheckStack
   */
  readonly stackName?: string;

  /**
   * Lambda's timeout for each invocation, in seconds. It must be greater than 0 and at most 1,800.
   *
   * @default 30
   */
  readonly timeout?: number;

  /**
   * Receives the report of a check that has passed, if it has warnings, may have left something, or has skipped rules
   * that are not in `skip`. The `caveat` about a rejected name alone does not count.
   *
   * @default console.info
   */
  readonly onReport?: (report: string) => void;
}

const DEFAULT_TIMEOUT_SECONDS = 30;

const OPTION_NAMES: readonly string[] = [
  ...['examples', 'observe', 'skip', 'require', 'ignore', 'timeout', 'onReport', 'allowAwsCredentials'],
  ...['resourceType', 'logicalResourceId', 'stackName', 'context', 'onLog'],
];

/**
 * Looks for bugs in a handler: it sends the requests of updates, rollbacks, retries and duplicate deliveries, and
 * reports what gets stuck, lost or orphaned. It works in any test runner.
 *
 *     test('the handler is safe', () => checkHandler(handler, {
 *       examples: [{ name: 'a', note: 'x' }, { name: 'a', days: 9 }, { name: 'b', days: 9 }],
 *       observe: (id) => broker.settingsOf(id),
 *     }), 60_000);
 *
 * The handler really runs, about a hundred times, so point it at a test service. The check deletes what it has created.
 * With `observe` or `read`, it first looks whether the things of the examples exist. It cannot protect other things from
 * the handler.
 *
 * @param handler the function that Lambda calls. For aws-cdk-lib's `Provider`, pass `{ onEvent, isComplete }`
 * @throws if the check found a bug, or could not check the handler. The error lists each broken rule or missing thing
 * with its requests and the fix, and what the check may have left. Its `result` holds the same as data, with the
 * `verdict`, unless a call to AWS has stopped the check, or an existing thing or a failing `observe` did before it saw a bug
 */
export async function checkHandler<P extends object>(
  handler: LambdaFunction | ProviderHandlers,
  options: CheckHandlerOptions<P>,
): Promise<CheckResult> {
  const invoked = toLambdaFunction(handler, 'checkHandler');
  const { examples, observe, skip = {}, require: required = [], ...further } = validate(options);
  const { ignore = [], onReport = console.info, ...settings } = further;
  const contractType = findContractType(handler) ?? DEFAULT_RESOURCE_TYPE;
  const { resourceType = contractType, timeout = DEFAULT_TIMEOUT_SECONDS } = settings;
  const [first, ...others] = Array.isArray(examples) ? examples.map(parseExample) : [];
  if (first === undefined) reject('examples must be a list with at least one set of properties.');

  const awsCall = new AbortController();
  const { signal } = awsCall;
  const subject = new InProcessSubject(invoked, { ...settings, resourceType, timeout }, (error) =>
    awsCall.abort(error),
  );
  if (subject.failsIfExists && skip.ownership !== undefined) {
    reject('Only "ownership" tests failsIfExists. If the thing has no mark, skip "late-delete" instead.');
  }

  const announce = async (notice: string): Promise<void> => {
    signal.throwIfAborted();
    console.warn(`checkHandler: ${notice}`);
  };
  const result = await runCheck({
    subject,
    examples: [first, ...others],
    observe,
    skip,
    required,
    ignore,
    announce,
    signal,
  });

  const report = formatResult(result, (rule) => subject.formatSkip(rule));
  if (result.verdict !== 'no-bug') throw Object.defineProperty(new Error(report), 'result', { value: result });

  // A missing `read` hides nothing that the other reasons do not mention.
  const isNews = ({ rule, reason }: CheckResult['skipped'][number]): boolean =>
    !(rule in skip) &&
    rule !== 'read' &&
    !(rule === 'late-delete' && 'ownership' in skip) &&
    reason !== WITHOUT_MARK.message;
  // Most correct handlers reject a taken name, and would print a report in every run.
  const mayHaveLeft = result.caveat !== undefined && result.caveat !== AFTER_REJECTION;
  if (result.warnings.length > 0 || mayHaveLeft || result.skipped.some(isNews)) onReport(report);
  return result;
}

function validate<P extends object>(options: CheckHandlerOptions<P>): CheckHandlerOptions<P> {
  const given: unknown = options;
  if (!isRecord(given)) reject('The second argument must be an object with examples.');
  const unknown = Object.keys(given).find((name) => !OPTION_NAMES.includes(name));
  if (unknown !== undefined) reject(`There is no option "${unknown}". Use one of: ${OPTION_NAMES.join(', ')}.`);

  const { observe, skip = {}, require: required = [], ignore = [] } = given;
  if (observe !== undefined && typeof observe !== 'function') reject('observe must be a function.');
  if (!Array.isArray(ignore)) reject('ignore must be a list of names.');

  if (!isRecord(skip)) reject("skip must map rules to reasons, as in { delete: 'the thing is a setting' }.");
  for (const [rule, reason] of Object.entries(skip)) {
    const problem = findSkipProblem(rule, reason);
    if (problem !== undefined) reject(`skip ${problem}.`);
  }

  if (!Array.isArray(required)) reject("require must be a list of rules, as in ['ownership'].");
  for (const rule of required) {
    const problem = findRequireProblem(rule, skip);
    if (problem !== undefined) reject(`require ${problem}.`);
  }

  checkOptions(options, 'checkHandler');
  return options;
}

function parseExample(properties: unknown, index: number): Example {
  const label = `examples[${index}]`;
  if (!isRecord(properties)) reject(`${label} must be an object with properties. Got ${describeType(properties)}.`);
  if ('ServiceToken' in properties) reject(`${label}.ServiceToken is set by the check. Remove it.`);
  try {
    return { label, properties, sent: toSentProperties(properties, SERVICE_TOKEN) };
  } catch (error) {
    return reject(`${label}: ${getErrorMessage(error)}`);
  }
}

function reject(problem: string): never {
  throw new Error(`checkHandler: ${problem}`);
}
