/** Where the engine differs from AWS, the CLI's output names that, and its advice works. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseInstance } from 'aws-cdk-lib/aws-rds';
import { oneResource } from '../../local/support/one-resource';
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

test.each([
  [
    'nodejs22.x',
    `const { EC2 } = require('@aws-sdk/client-ec2');
exports.handler = () => new EC2().enableSnapshotBlockPublicAccess({ State: 'block-all-sharing' });`,
  ],
  [
    'python3.13',
    `from botocore.session import Session
def handler(event, context):
    Session().create_client("ec2").enable_snapshot_block_public_access(State="block-all-sharing")`,
  ],
])('in %s, an action that the engine lacks is named', async (Runtime, code) => {
  const words = ['invoke', oneResource(code, { Runtime, MemorySize: 512 }), 'Demo', 'Handler', '--event', '-'];

  const { stdout } = await runCli([...words, ...ENDPOINT, '--python', join(__dirname, '.venv/bin/python')], {
    stdin: '{}',
  });

  expect(stdout).toMatch(/The emulator lacks an action of the service ec2\. .* --env AWS_ENDPOINT_URL_EC2=URL/);
});
