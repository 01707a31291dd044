/** Renders the verdicts for people, and the answers for `local/`. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { CASES, formatVerdicts } from './acceptance/lifecycle';
import { EXAMPLES } from './examples';
import { formatTable } from './parts';
import { QUESTIONS } from './questions';
import type { Verdict } from './verdict';
import { SEEN_ON_AWS } from '../../local/cloudformation/protocol/seen-on-aws';

export const SEEN = path.join(__dirname, '../../local/cloudformation/protocol/seen-on-aws.ts');

export function formatReport(verdicts: readonly Verdict[]): string {
  const answers = [...EXAMPLES, ...QUESTIONS].flatMap(({ id, question, readings, local = '–' }) =>
    verdicts
      .filter((verdict) => verdict.id === id)
      .map(({ result, note, reading }) => {
        const holds = reading === undefined ? '–' : `${reading}: ${readings[reading]}`;
        return [id, result, question, note, holds, local];
      }),
  );
  const tables = [
    [['part', 'result', 'question', 'what happened', 'what holds', 'what `local/` follows'], ...answers],
    formatVerdicts(verdicts.filter(({ id }) => CASES.some((tested) => tested.id === id))),
  ];
  const count = (result: Verdict['result']) => `${verdicts.filter((each) => each.result === result).length} ${result}`;
  // The cleanup's note may hold the command that deletes what it has kept.
  const notable = verdicts.filter(({ id, result }) => result === 'FAILED' || id === 'cleanup');
  return [
    ...tables.filter((rows) => rows.length > 1).map((rows) => `${formatTable(rows)}\n`),
    ...notable.map(({ id, result, note }) => `* ${id}: ${result}. ${note.replace(/\s+/g, ' ')}`),
    `\n${count('passed')}, ${count('FAILED')}, ${count('not run')}`,
  ].join('\n');
}

/** The file that `local/` reads, with these answers added to it. Undefined if there are none. */
export function formatPins(verdicts: readonly Verdict[], seenBy: string): string | undefined {
  const isProbe = (id: string) => QUESTIONS.some((question) => question.id === id && question.usesLibrary !== true);
  const answers = verdicts.flatMap(({ id, reading }) => (reading !== undefined && isProbe(id) ? [[id, reading]] : []));
  if (answers.length === 0) return undefined;
  const all = Object.entries({ ...SEEN_ON_AWS, ...Object.fromEntries(answers) });
  return readFileSync(SEEN, 'utf8')
    .replace(/(?<=Seen by: ).*(?= \*\/)/, () => `${seenBy}, ${new Date().toISOString().slice(0, 10)}`)
    .replace(/(?<== \{)[^}]*/, () => `\n${all.map(([id, reading]) => `  ${id}: '${reading}',\n`).join('')}`);
}
