/** Words the result of a check. */
import { DELETES_STORES } from '../../shared/phrases';
import { CheckResult, Finding, Obstacle } from '../model/result';
import { RULES } from '../model/rule-book';

/**
 * @param formatSkip shows how to opt out of a rule
 * @param hints further advice, which comes before the last line
 */
export function formatResult(
  result: CheckResult,
  formatSkip: (rule: string) => string,
  hints: readonly string[] = [],
): string {
  const { skipped, findings, obstacles, leftovers, warnings, caveat, coverage } = result;
  const reasons = [...new Set(skipped.map(({ reason }) => reason))];
  const listSkipped = (reason: string): string =>
    skipped.flatMap((skip) => (skip.reason === reason ? [skip.rule] : [])).join(', ');

  const leftoverTitle = hints.some((hint) => hint.startsWith(DELETES_STORES))
    ? 'The handler did not delete these things:'
    : 'The check did not delete these things. Delete them manually, unless they existed before:';

  const optOuts = findings.flatMap(({ optOut }) => optOut ?? []);
  const optOut = optOuts.find((rule) => rule === 'ownership' || rule === 'late-delete') ?? optOuts[0];
  const closing = [
    ...(caveat === undefined ? [] : [caveat]),
    ...hints.map((hint) => `hint: ${hint}`),
    ...(optOut === undefined ? [] : [`If a rule cannot hold for this service, opt out: ${formatSkip(optOut)}`]),
    coverage,
  ];

  return [
    formatHeadline(result),
    ...findings.map(formatFinding),
    ...obstacles.map(formatObstacle),
    formatList(leftoverTitle, leftovers),
    formatList('Warnings:', warnings),
    formatList(
      'Skipped:',
      reasons.map((reason) => `${listSkipped(reason)}: ${reason}`),
    ),
    closing.join('\n'),
  ]
    .filter((section) => section !== '')
    .join('\n\n');
}

function formatHeadline({ verdict, passed, skipped, broken, findings }: CheckResult): string {
  const counts = `(${passed.length} passed, ${skipped.length} skipped)`;
  if (verdict === 'unchecked') return `The handler could not be checked ${counts}.`;
  if (broken.length === 0) {
    return `The handler breaks no rule ${counts}${verdict === 'bug' ? ', but leaves things' : ''}.`;
  }
  const causes = findings.length === 1 ? '1 cause' : `${findings.length} causes, worst first`;
  return `The handler breaks ${broken.length === 1 ? '1 rule' : `${broken.length} rules`} ${counts}: ${causes}.`;
}

function formatFinding({ harm, title, rules: [rule, ...others], steps, problem, fix }: Finding): string {
  const also = others.length === 0 ? '' : ` Same cause: ${others.map((other) => `"${other}"`).join(', ')}.`;
  return formatList(`${harm.toUpperCase()}: ${title}`, [
    `Broken rule "${rule}": ${RULES[rule].statement}${also}`,
    ...steps.map((step, index) => `${index + 1}. ${step}`),
    `Problem: ${problem}`,
    `Fix: ${fix}`,
  ]);
}

function formatObstacle({ steps, problem, fix }: Obstacle): string {
  return formatList(`NOT CHECKED: ${problem}`, [...steps, `Fix: ${fix}`]);
}

function formatList(title: string, items: readonly string[]): string {
  return items.length === 0 ? '' : [title, ...items.map((item) => `  ${item.replaceAll('\n', '\n    ')}`)].join('\n');
}
