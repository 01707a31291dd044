/**
 * `npm run test:faults` runs every fault over every transport, on every version of Node.js that Lambda offers. It
 * prints the table, followed by `N passed, N failed`.
 */
import { parseArgs } from 'node:util';
import { listColumns, findExpectation, type Column } from './columns';
import type { Verdict } from './judge';
import { RESPONSE_IS_READ_MS } from './observation';
import { OWN_SCENARIOS } from './own-scenarios';
import { runScenario, createSharedHost } from './run-scenario';
import type { Scenario } from './scenario';
import { SCENARIOS } from './scenarios';
import type { WatchedHost } from './watched-host';
import { markdownTable } from '../../../bench/support/table';

/** The number of concurrent cells per column. Cells spend most of their time waiting. */
const DEFAULT_JOBS = '2';

/** Marks a case that does not exist. The reasons are listed below the table. */
const NO_CASE = '–';

type Cell = { readonly verdict: Verdict } | { readonly noCase: string };

async function main(): Promise<boolean> {
  const { values } = parseArgs({
    options: {
      jobs: { type: 'string', default: DEFAULT_JOBS },
      only: { type: 'string', multiple: true },
      column: { type: 'string' },
      // Requires Amazon's runtime client, also on Node.js 22.
      amazon: { type: 'boolean' },
    },
  });
  const scenarios = [...SCENARIOS, ...OWN_SCENARIOS].filter(
    ({ name }) => values.only?.some((part) => name.includes(part)) ?? true,
  );
  const columns = await Promise.all(
    listColumns()
      .filter(({ title }) => title.includes(values.column ?? ''))
      .map((column): Column => (values.amazon ? { ...column, runtimeClient: 'aws-lambda-ric' } : column))
      .map(async (column) => ({ ...column, cells: await runColumn(column, scenarios, Number(values.jobs)) })),
  );

  const rows = scenarios.map((scenario) => [
    scenario.name,
    ...columns.map(({ cells }) => formatCell(cells.get(scenario))),
  ]);
  process.stdout.write(`${markdownTable(['fault', ...columns.map(({ title }) => title)], rows)}\n\n`);
  const cells = columns.flatMap((column) => [...column.cells.values()]);
  const reasons = new Set(cells.flatMap((cell) => ('noCase' in cell ? cell.noCase : [])));
  for (const reason of reasons) process.stdout.write(`${NO_CASE} ${reason}\n`);
  for (const { title, cells: columnCells } of columns) {
    for (const [{ name }, cell] of columnCells) {
      if ('verdict' in cell && !cell.verdict.passed) {
        process.stdout.write(`✗ ${name}, ${title}: ${cell.verdict.reason}\n`);
      }
    }
  }
  const verdicts = cells.flatMap((cell) => ('verdict' in cell ? cell.verdict : []));
  const passed = verdicts.filter((verdict) => verdict.passed).length;
  process.stdout.write(`${passed} passed, ${verdicts.length - passed} failed\n`);
  return passed === verdicts.length && passed > 0;
}

/** Runs a column. Each job reuses one host for its scenarios, so that they do not all start a responder. */
async function runColumn(
  column: Column,
  scenarios: readonly Scenario[],
  jobs: number,
): Promise<ReadonlyMap<Scenario, Cell>> {
  const cells = new Map<Scenario, Cell>();
  // The slowest scenarios start first, so that none of them delays the end of the run.
  const queue = [...scenarios].sort((a, b) => estimateSeconds(b) - estimateSeconds(a));
  await Promise.all(
    Array.from({ length: jobs }, async () => {
      const shared = createSharedHost(column);
      for (let scenario = queue.shift(); scenario !== undefined; scenario = queue.shift()) {
        cells.set(scenario, await run(scenario, column, shared));
      }
      await shared.host.close();
    }),
  );
  return cells;
}

async function run(scenario: Scenario, column: Column, shared: WatchedHost): Promise<Cell> {
  const expect = findExpectation(column, scenario);
  if (typeof expect === 'string') return { noCase: expect };
  return { verdict: (await runScenario({ ...scenario, expect }, column.deploy, column, shared)).verdict };
}

/** Roughly how long a scenario takes. Only those that time out or wait for S3 set `timeoutSeconds`. */
function estimateSeconds({ timeoutSeconds = 0, replies = [], hasOldResponse = false }: Scenario): number {
  return timeoutSeconds + replies.length + (hasOldResponse ? RESPONSE_IS_READ_MS / 1000 : 0);
}

function formatCell(cell: Cell | undefined): string {
  if (cell === undefined || 'noCase' in cell) return NO_CASE;
  const { passed, reason, respondedAfter } = cell.verdict;
  return `${passed ? '✓' : '✗'} ${reason}${respondedAfter === undefined ? '' : ` ${(respondedAfter / 1000).toFixed(1)} s`}`;
}

main().then(
  (passed) => {
    process.exitCode = passed ? 0 : 1;
  },
  (error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
    process.exitCode = 1;
  },
);
