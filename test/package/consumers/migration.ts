/**
 * Deploys examples/migration-python with the installed CLI, against a real PostgreSQL: `tsx migration.ts APP CLI`.
 *
 * APP is a copy of the example. `python3` must be that of a virtual environment with the app's and the function's packages.
 */
import { deepStrictEqual, match, throws } from 'node:assert';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import * as path from 'node:path';
import { promisify } from 'node:util';
import { toRecord } from '../../../lambda/shared/values';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';

const exec = promisify(execFile);

/** Its first step succeeds, and must be undone. */
const BROKEN_REVISION = `
import sqlalchemy as sa
from alembic import op

revision, down_revision = "0003", "0002"

def upgrade():
    op.add_column("products", sa.Column("price", sa.Numeric))
    op.add_column("products", sa.Column("sku", sa.Text))
`;

async function run(cwd: string, cli: string): Promise<void> {
  throws(() => createRequire(path.join(cwd, 'index.js')).resolve('@aws-sdk/client-sfn'), 'The app must have no SDK.');
  const database = await EmbeddedDatabase.start();
  const variables = Object.entries(database.environment).flatMap(([name, value]) => ['--env', `${name}=${value}`]);
  const deploy = async (): Promise<string> => {
    await exec('python3', ['app.py'], { cwd, env: { ...process.env, CDK_OUTDIR: 'cdk.out' } });
    const options = ['--state', 'local.json', '--logs', ...variables];
    const { stdout, stderr } = await exec(cli, ['deploy', 'cdk.out', ...options], { cwd }).catch(toRecord);
    return `${stdout}${stderr}`;
  };
  try {
    match(await deploy(), /Running upgrade 0001 -> 0002.*SchemaVersion = 0002\n.*Migration: CREATE_COMPLETE/s);
    deepStrictEqual(await database.columns('products'), ['id', 'name', 'sku']);

    writeFileSync(path.join(cwd, 'function/migrations/versions/0003_broken.py'), BROKEN_REVISION);
    match(await deploy(), /UPDATE_ROLLBACK_COMPLETE, failed: .*column "sku" .* already exists/);
    deepStrictEqual(await database.columns('products'), ['id', 'name', 'sku']);
    console.log(`${cwd}: The migrations were applied, and a broken one failed the deployment`);
  } finally {
    await database.stop();
  }
}

const [app = '', cli = ''] = process.argv.slice(2);
run(app, cli).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
