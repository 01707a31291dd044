/** Turns the result of a check into one without a verdict, if the local environment explains a failed request. */
import { CheckResult, Obstacle } from '../../../check/model/result';
import { RULE_NAMES } from '../../../check/model/rule-book';

/** Every finding goes, because any may follow from that request. What the check may have left is still reported. */
export function withholdVerdict(result: CheckResult, obstacle: Obstacle): CheckResult {
  const { passed } = result;
  const unchecked = RULE_NAMES.filter((rule) => !passed.includes(rule));

  return {
    ...result,
    verdict: 'unchecked',
    broken: [],
    findings: [],
    obstacles: [obstacle],
    skipped: unchecked.map((rule) => ({ rule, reason: obstacle.problem })),
    coverage: `Checked ${passed.length} of ${RULE_NAMES.length} rules.`,
  };
}
