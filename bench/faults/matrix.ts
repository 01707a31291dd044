/** Renders the fault matrix, with a row for each scenario, a column for each library, and totals at the bottom. */
import { LEFT_OUT } from './columns';
import type { Verdict } from '../../test/runtimes/faults/judge';
import type { ObservedPut } from '../../test/runtimes/faults/observation';
import { SIGNATURE } from '../../test/support/requests';
import { markdownTable } from '../support/table';

export interface Cell {
  readonly scenario: string;
  readonly column: string;
  readonly verdict: Verdict;
  readonly puts: readonly ObservedPut[];
  readonly log: string;
}

export function renderMatrix(cells: readonly Cell[], nodeVersion: string): string {
  const columns = [...new Set(cells.map(({ column }) => column))];
  const scenarios = [...new Set(cells.map(({ scenario }) => scenario))];
  const listCells = (column: string) => cells.filter((cell) => cell.column === column);
  const score = (column: string) =>
    `${listCells(column).filter(({ verdict }) => verdict.passed).length} of ${listCells(column).length}`;
  const rows = [
    ...scenarios.map((scenario) => [
      scenario,
      ...columns.map((column) => describeCell(listCells(column).find((cell) => cell.scenario === scenario))),
    ]),
    ['**correct**', ...columns.map((column) => `**${score(column)}**`)],
    [
      'runs with the signed URL in a log',
      ...columns.map((column) => String(listCells(column).filter(({ log }) => log.includes(SIGNATURE)).length)),
    ],
    ['content type sent', ...columns.map((column) => describeContentTypes(listCells(column)))],
  ];
  return [
    markdownTable(['scenario', ...columns], rows),
    '',
    `Node.js ${nodeVersion}. ✓ is correct and ✗ is incorrect. Times are until the response that CloudFormation reads.`,
    ...columns.map((column) => `${column}: ${score(column)} correct`),
    '',
    ...LEFT_OUT.map(({ name, reason }) => `Left out: ${name}: ${reason}.`),
  ].join('\n');
}

function describeCell(cell: Cell | undefined): string {
  if (cell === undefined) return '';
  const { verdict } = cell;
  const time = verdict.respondedAfter === undefined ? '' : ` ${(verdict.respondedAfter / 1000).toFixed(1)} s`;
  return verdict.passed ? `✓ ${verdict.reason}${time}` : `✗ ${verdict.reason}`;
}

function describeContentTypes(cells: readonly Cell[]): string {
  const sent = new Set(
    cells.flatMap(({ puts }) =>
      puts.map(({ contentType }) => (contentType === undefined ? 'none' : JSON.stringify(contentType))),
    ),
  );
  return [...sent].join(', ');
}
