/** Part of `npm run demo`. Deploys SQL migrations locally, and checks a real database after each step. */
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { App } from 'aws-cdk-lib';
import { DESTROYED, STEPS, type Files } from './steps';
import { MigrationStack } from '../../examples/migration/stack';
import { EmbeddedDatabase } from '../../test/support/fakes/embedded-database';
import { runLifecycle } from '../run-lifecycle';
import type { InvocationRecord, StackEvent } from 'cdk-custom-resource-kit/local';

const ROOT = path.join(__dirname, '..', '..');
const STACK_NAME = 'Migration';

/** Synthesizes the example with further SQL files, and returns the folder of the cloud assembly. */
function synthesize(outdir: string, files: Files): string {
  const project = `${outdir}-project`;
  const migrations = path.join(project, 'migrations');
  // Without a filter, Node.js 22 crashes on Windows if a path has a non-ASCII character.
  const options = { recursive: true, filter: () => true };
  for (const name of ['handler.ts', 'migrations']) {
    cpSync(path.join(ROOT, 'examples/migration', name), path.join(project, name), options);
  }
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(project, 'node_modules'), 'junction');
  for (const [name, sql] of Object.entries(files)) writeFileSync(path.join(migrations, name), sql);
  const app = new App({ outdir });
  new MigrationStack(app, STACK_NAME, { entry: path.join(project, 'handler') });
  return app.synth().directory;
}

/** Lists the types of the database, the task and the application. A type repeats only if their events interleave. */
function describeOrder(events: readonly StackEvent[]): string {
  return events
    .filter(({ type, logicalId }) => /DBInstance$|DeployTask$/.test(type) || /^Application[0-9A-F]{8}$/.test(logicalId))
    .map(({ type }) => type)
    .filter((type, index, types) => type !== types[index - 1])
    .join(', ');
}

async function main(): Promise<boolean> {
  const database = await EmbeddedDatabase.start();
  let runs = 0;
  const countRun = ({ functionName }: InvocationRecord): void => {
    if (functionName.includes('MigrateJobFunction')) runs += 1;
  };
  try {
    return await runLifecycle({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: { pauseScale: 0.1, lambda: { environment: database.environment, observe: countRun } },
      synthesize,
      compare: async (report, expected) => {
        report.check('columns of products', (await database.columns('products')).join(', '), expected.columns);
        report.check('runs of the migration so far', runs, expected.runs);
      },
      compareOutputs: (report, { SchemaVersion }, { version }) =>
        report.check('output SchemaVersion', SchemaVersion, version),
      compareEvents: (report, events, { order }) => {
        if (order !== undefined) report.check('order of creation', describeOrder(events), order);
      },
    });
  } finally {
    await database.stop();
  }
}

main().then(
  (passed) => process.exit(passed ? 0 : 1),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
