/**
 * Part of `npm run demo`: work that takes longer than a function may run, on this machine. Its pauses pass in
 * a twentieth of their time.
 */
import { App } from 'aws-cdk-lib';
import { DESTROYED, STEPS, type DemoStackProps } from './steps';
import { RestoreStack } from '../../examples/long-restore/stack';
import { fillArchive } from '../../test/fakes/archive';
import { EmbeddedDatabase } from '../../test/fakes/embedded-database';
import { playLife } from '../play-life';
import type { LogLine } from 'cdk-custom-resource-kit/local';

const STACK_NAME = 'Restore';
const PAUSE_SCALE = 0.05;

async function main(): Promise<boolean> {
  const database = await EmbeddedDatabase.start();
  try {
    await fillArchive(database);
    return await playLife({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: { pauseScale: PAUSE_SCALE, lambda: { environment: database.environment, log: printProgress } },
      synthesize,
      compare: async (report, { tables }) =>
        report.check('newest row of each table', await newestRows(database), tables),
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
    databaseHost: 'of the environment',
    adminSecretName: 'database/admin',
  });
  return app.synth().directory;
}

/** The runtime logs what a request has pending each time that it looks. */
function printProgress({ message }: { readonly message: LogLine['message'] }): void {
  if (!message.startsWith('{"message":"pending"')) return;
  const {
    Pending: { copiedTo, newestId },
  } = JSON.parse(message);
  console.log(`   … copied up to row ${copiedTo} of ${newestId}`);
}

async function newestRows({ engine }: EmbeddedDatabase): Promise<Record<string, number>> {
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
