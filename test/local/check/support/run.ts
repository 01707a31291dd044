import { checkHandler, type CheckHandlerOptions, type CheckResult, type LambdaFunction } from '../../../../local';
import { RULE_NAMES, type RuleName } from '../../../../local/check/model/rule-book';

/** Runs the check, and returns its result and report whether it passes or not. */
export async function check<P extends object>(
  handler: LambdaFunction,
  options: CheckHandlerOptions<P>,
): Promise<CheckResult & { readonly rules: readonly string[]; readonly report: string }> {
  let report = '';
  const onReport = (text: string): void => {
    report = text;
  };
  const warn = jest.spyOn(console, 'warn').mockReturnValue();
  const result = await checkHandler(handler, { onReport, ...options })
    .catch((error: Error & { result?: CheckResult }) => {
      if (error.result === undefined) throw error;
      report = error.message;
      return error.result;
    })
    .finally(() => warn.mockRestore());
  return { ...result, rules: result.broken.map(({ rule }) => rule), report };
}

/** Opts out of every other rule, except those that the check needs for its survey. */
export function skipAllBut(...rules: readonly RuleName[]): CheckHandlerOptions['skip'] {
  // The opt-out of `ownership` would cover `late-delete`.
  const covering: readonly RuleName[] = rules.includes('late-delete') ? ['ownership'] : [];
  const kept: readonly RuleName[] = ['create', 'delete', 'read', ...covering, ...rules];
  return Object.fromEntries(RULE_NAMES.filter((rule) => !kept.includes(rule)).map((rule) => [rule, 'to save time']));
}
