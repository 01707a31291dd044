/**
 * Measures this package and its peers in one run:
 * `npx tsx bench/index.ts [--only NAME] [--runs N] [--node PATH] [--json]`.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { measureAwsCall } from './figures/aws-call';
import { measureBucketEmptier } from './figures/bucket-emptier';
import { measureBucketFolder } from './figures/bucket-folder';
import { measureBucketObject } from './figures/bucket-object';
import { measureDeployment } from './figures/deployment';
import { measureGrowth } from './figures/growth';
import { measureHandlers } from './figures/handlers';
import { measureLatency } from './figures/latency';
import { measurePython } from './figures/python';
import { measureResources } from './figures/resources';
import { measureRuntime } from './figures/runtime';
import { measureSchemas } from './figures/schemas';
import { measureBundling, measureImport, measureSynth } from './figures/synth';
import { measureTarball } from './figures/tarball';
import type { Measure } from './support/figure';
import { renderFigures, toJson } from './support/report';

const GROUPS: Readonly<Record<string, Measure>> = {
  runtime: measureRuntime,
  schemas: measureSchemas,
  python: measurePython,
  resources: measureResources,
  deployment: measureDeployment,
  synth: measureSynth,
  bundling: measureBundling,
  handlers: measureHandlers,
  growth: measureGrowth,
  latency: measureLatency,
  calls: measureAwsCall,
  objects: measureBucketObject,
  folder: measureBucketFolder,
  emptier: measureBucketEmptier,
  import: measureImport,
  tarball: measureTarball,
};

/** An odd number, so that the median is one of the measured values. */
const DEFAULT_RUNS = '15';

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string', multiple: true },
      runs: { type: 'string', default: DEFAULT_RUNS },
      node: { type: 'string', default: process.execPath },
      json: { type: 'boolean', default: false },
    },
  });
  const runs = Number(values.runs);
  if (!Number.isInteger(runs) || runs < 1) {
    throw new Error(`--runs must be a positive integer, but it is ${values.runs}.`);
  }
  const groups = Object.entries(GROUPS).filter(([name]) => values.only?.includes(name) ?? true);
  if (groups.length === 0) {
    throw new Error(
      `Unknown group ${values.only?.join(', ')}. --only takes one of: ${Object.keys(GROUPS).join(', ')}.`,
    );
  }
  if (!existsSync(join(__dirname, 'node_modules'))) {
    throw new Error('The peers are not installed. Run: node scripts/install.mjs bench');
  }

  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  try {
    const figures = [];
    for (const [name, measure] of groups) {
      process.stderr.write(`${name} …\n`);
      figures.push(...(await measure({ runs, node: values.node, folder })));
    }
    const version = execFileSync(values.node, ['--version'], { encoding: 'utf8' }).trim();
    const setting = { node: version, runs, processor: `${cpus().length} x ${cpus()[0]?.model.trim() ?? 'unknown'}` };
    process.stdout.write(`${renderFigures(figures, setting)}\n`);
    if (values.json) {
      const file = join(__dirname, 'results.json');
      writeFileSync(file, toJson(figures, setting));
      process.stdout.write(`\nWrote ${file}\n`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.exitCode = 1;
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
});
