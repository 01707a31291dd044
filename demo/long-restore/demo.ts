/**
 * Part of `npm run demo`. Runs work that takes longer than one invocation, with the pauses between polls shortened to
 * one twentieth.
 */
import { App } from 'aws-cdk-lib';
import { DESTROYED, STEPS, type DemoStackProps } from './steps';
import { RestoreStack } from '../../examples/long-restore/stack';
import { fillArchive } from '../../test/support/fakes/archive';
import { EmbeddedDatabase } from '../../test/support/fakes/embedded-database';
import { runLifecycle } from '../run-lifecycle';
import type { LogLine } from 'cdk-custom-resource-kit/local';

const STACK_NAME = 'Restore';
const PAUSE_SCALE = 0.05;

async function main(): Promise<boolean> {
  const database = await EmbeddedDatabase.start();
  try {
    await fillArchive(database);
    return await runLifecycle({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: { pauseScale: PAUSE_SCALE, lambda: { environment: database.environment, log: printProgress } },
      synthesize,
      compare: async (report, { tables }) =>
        report.check('newest row of each table', await findNewestRows(database), tables),
      compareOutputs: (report, { NewestId }, { status, tables }) => {
        if (!status.includes('ROLLBACK')) {
          report.check('output NewestId', NewestId, Object.values(tables).join());
        }
      },
    });
  } finally {
    await database.stop();
  }
}

function synthesize(outdir: string, props: DemoStackProps): string {
  const app = new App({ outdir });
  new RestoreStack(app, STACK_NAME, {
    ...props,
    databaseHost: 'set-by-the-environment',
    adminSecretName: 'database/admin',
  });
  return app.synth().directory;
}

/** Prints the progress of each pending response that the runtime logs. */
function printProgress({ message }: { readonly message: LogLine['message'] }): void {
  if (!message.startsWith('{') || !message.includes('"Status":"PENDING"')) return;
  const {
    Pending: { copiedTo, newestId },
  } = JSON.parse(message);
  console.log(`   … copied up to row ${copiedTo} of ${newestId}`);
}

async function findNewestRows({ engine }: EmbeddedDatabase): Promise<Record<string, number>> {
  const { rows } = await engine.query<{ readonly name: string }>(
    "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
  );
  const newest = await Promise.all(
    rows.map(async ({ name }) => engine.query<{ readonly id: number }>(`SELECT max(id)::int AS id FROM "${name}"`)),
  );
  return Object.fromEntries(rows.map(({ name }, index) => [name, newest[index]?.rows[0]?.id ?? 0]));
}

main().then(
  (passed) => process.exit(passed ? 0 : 1),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
