/** Where the engine differs from AWS, the CLI's output names that, and its advice works. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseInstance } from 'aws-cdk-lib/aws-rds';
import { MigrationStack } from '../../../examples/migration/stack';
import { synthesize } from '../../examples/support';
import { runCli } from '../../local/cli/support/run-cli';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';

const ENDPOINT = ['--endpoint', String(process.env.AWS_ENDPOINT_URL)];

const aState = (): readonly string[] => ['--state', join(mkdtempSync(join(tmpdir(), 'state-')), 'local.json')];

test.each([
  ['with', ENDPOINT],
  ['without', []],
])('%s the engine, the migration of a database with a rotated secret runs', async (_, endpoint) => {
  const assembly = synthesize((app) => {
    const stack = new MigrationStack(app, 'Rotated', {
      entry: join(__dirname, '../../../examples/migration/handler.ts'),
    });
    const instance = stack.node.findChild('Database');
    if (instance instanceof DatabaseInstance) instance.addRotationSingleUser();
  });
  const database = await EmbeddedDatabase.start();
  const words = [assembly, ...aState(), ...endpoint, '--env', `DATABASE_URL=${database.environment.DATABASE_URL}`];
  try {
    const { stdout } = await runCli(['deploy', ...words]);

    expect(stdout).toMatch(/AWS::Serverless::Application .*\n +here: Using a stand-in/);
    expect(stdout).toContain('Rotated.SchemaVersion = 002-add-sku');
    expect(await database.columns('products')).toContain('sku');
    expect((await runCli(['destroy', ...words])).stdout).toContain('Rotated: DELETE_COMPLETE');
  } finally {
    await database.stop();
  }
});
