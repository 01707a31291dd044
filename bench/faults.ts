/**
 * Prints the fault matrix for this package and its peers:
 * `npx tsx bench/faults.ts [--peer TITLE] [--only SCENARIO] [--jobs N] [--node PATH] [--json]`.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { COLUMNS } from './faults/columns';
import { renderMatrix, type Cell } from './faults/matrix';
import { inParallel } from './support/in-parallel';
import { runScenario } from '../test/runtimes/faults/run-scenario';
import { SCENARIOS } from '../test/runtimes/faults/scenarios';

/** The scenarios spend most of their time waiting, so several can run at once. */
const DEFAULT_JOBS = '4';

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      peer: { type: 'string', multiple: true },
      only: { type: 'string', multiple: true },
      jobs: { type: 'string', default: DEFAULT_JOBS },
      node: { type: 'string' },
      json: { type: 'boolean', default: false },
    },
  });
  const node = values.node ?? process.execPath;
  const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim();
  const columns = COLUMNS.filter(({ title }) => values.peer?.includes(title) ?? true);
  const scenarios = SCENARIOS.filter(({ name }) => values.only?.some((part) => name.includes(part)) ?? true);
  if (columns.length === 0 || scenarios.length === 0) {
    throw new Error(
      'Nothing matches. --only takes part of the name of a scenario, and --peer takes one of: ' +
        COLUMNS.map(({ title }) => title).join(' | '),
    );
  }
  if (!existsSync(join(__dirname, 'node_modules'))) {
    throw new Error('The peers are not installed. Run: node scripts/install.mjs bench');
  }

  const pairs = scenarios.flatMap((scenario) => columns.map((column) => ({ scenario, column })));
  const cells = await inParallel(pairs, Number(values.jobs), async ({ scenario, column }): Promise<Cell> => {
    const nodeMajor = Number(/\d+/.exec(version)?.[0]);
    const { verdict, seen } = await runScenario(scenario, column.deploy, {
      transport: column.transport,
      node,
      nodeMajor,
    });
    process.stderr.write(verdict.passed ? '.' : 'x');
    return { scenario: scenario.name, column: column.title, verdict, puts: seen.puts, log: seen.log };
  });
  process.stderr.write('\n');
  process.stdout.write(`${renderMatrix(cells, version)}\n`);
  if (values.json) {
    const file = join(__dirname, 'faults.json');
    writeFileSync(
      file,
      `${JSON.stringify(
        cells.map(({ scenario, column, verdict }) => ({ scenario, column, ...verdict })),
        undefined,
        2,
      )}\n`,
    );
    process.stdout.write(`Wrote ${file}\n`);
  }
}

main().catch((error: unknown) => {
  process.exitCode = 1;
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
});
