/** The parts of `npm run test:aws`, with their estimated cost and duration. */
import { CaseStack } from './acceptance/case-stack';
import { CASES, playLifecycle } from './acceptance/lifecycle';
import { EXAMPLES } from './examples';
import { ProbeStack } from './probe';
import { type Answer, judgeAnswer, type Question } from './question';
import { QUESTIONS } from './questions';
import type { Part } from './session';
import { STACKS_AT_ONCE } from './turns';

export const PARTS: readonly Part[] = [
  ...CASES.map(
    (tested): Part => ({
      id: tested.id,
      group: 'cases',
      minutes: tested.minutes,
      cents: tested.cents,
      usesLibrary: true,
      play: async (account, target) => playLifecycle(tested, new CaseStack(account, tested, target)),
    }),
  ),
  ...EXAMPLES.map((example) => toPart(example, 'examples')),
  ...QUESTIONS.map((question) => toPart(question, 'questions')),
];

/** @param skip, only the values of these options: IDs of parts or names of groups, separated by commas */
export function selectParts(skip = '', only?: string): readonly Part[] {
  const skipped = findParts('--skip', skip);
  const selected = (only === undefined ? PARTS : findParts('--only', only)).filter((part) => !skipped.includes(part));
  if (selected.length === 0) {
    throw new Error('No part is left to run. Remove a name from --skip, or add one to --only.');
  }
  return selected;
}

export function describeParts(parts: readonly Part[]): string {
  const label = ({ id, group }: Part): string => (group === 'cases' ? id : group);
  const rows = [...new Set(parts.map(label))].map((name) => {
    const members = parts.filter((part) => label(part) === name);
    return [name, `${estimateMinutes(members)} min`, `$${estimateDollars(members).toFixed(3)}`];
  });
  return (
    `${formatTable([['part', 'estimated duration', 'estimated cost'], ...rows])}\n` +
    `On AWS, ${STACKS_AT_ONCE} stacks are deployed at a time, so this should take about ${estimateMinutes(parts)} ` +
    `minutes and cost about $${estimateDollars(parts).toFixed(2)}. ` +
    `To leave parts out, pass for example --skip job-ecs,job-codebuild.\n` +
    'A new account may lack a role and quotas that ECS, EC2 and CodeBuild need. See test/aws/README.md first.'
  );
}

/** Renders a Markdown table, whose first row is its head. */
export function formatTable([head = [], ...rows]: readonly (readonly string[])[]): string {
  const escape = (cell: string): string => cell.replace(/\s+/g, ' ').replaceAll('|', '\\|');
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.map(escape).join(' | ')} |`).join('\n');
}

function toPart(question: Question, group: Part['group']): Part {
  const { id, minutes = 4, cents = 0.1, usesLibrary = false } = question;
  const play: Part['play'] = async (account, { run, workspace }) => {
    const answer = await question
      .ask(new ProbeStack(account, run, id), workspace)
      .catch((error: unknown): Answer => ({ did: String(error) }));
    return judgeAnswer(question, answer, account);
  };
  return { id, group, minutes, cents, usesLibrary, play };
}

function findParts(option: string, list: string): readonly Part[] {
  const names = list.split(/[\s,]+/).filter((name) => name !== '');
  const known = [...new Set(PARTS.flatMap(({ id, group }) => [group, id]))];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`${option} has no part "${unknown}". Choose from: ${known.join(', ')}.`);
  return PARTS.filter(({ id, group }) => names.includes(id) || names.includes(group));
}

function estimateMinutes(parts: readonly Part[]): number {
  const total = parts.reduce((sum, { minutes }) => sum + minutes, 0);
  return Math.max(Math.ceil(total / STACKS_AT_ONCE), ...parts.map(({ minutes }) => minutes));
}

function estimateDollars(parts: readonly Part[]): number {
  return parts.reduce((sum, { cents }) => sum + cents / 100, 0);
}
