/**
 * Draws docs/rollback.svg from a real run: `npm run build:all && npx tsx scripts/generate/rollback-picture.ts`. The
 * built CLI deploys the tutorial's app against PostgreSQL, and then renames its user to a name that is taken. It needs
 * psql.
 *
 * test/docs/readme/readme.nightly.test.ts makes the same deployment, and fails if the picture is outdated.
 */
import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawTerminal } from './terminal-picture';
import { parseCodeBlocks, parseFileName } from '../../test/docs/readme/code-blocks';
import { SecretsService } from '../../test/docs/readme/secrets-service';
import { UserProject } from '../../test/docs/readme/user-project';
import { Postgres } from '../../test/support/postgres';

const ROOT = join(__dirname, '..', '..');
export const PICTURE = join(ROOT, 'docs', 'rollback.svg');

const DEPLOY = ['deploy', 'cdk.out', '--state', 'local.json'];
const USERS = { query: 'SELECT usename FROM pg_user WHERE NOT usesuper', output: 'bob\n' };
const TITLE = 'A replacement fails, because the new name is taken. The stack rolls back, and keeps the original.';
const APP = `
  import { App } from 'aws-cdk-lib';
  import { AppStack } from './lib/app-stack';
  const app = new App({ outdir: 'cdk.out' });
  new AppStack(app, 'AppStack');
  app.synth();`;

/** @param output what the failing deployment writes to a terminal */
export function drawRollback(output: string): string {
  const stable = output
    // The progress line is overwritten.
    .replace(/^[^\n]*\r\u001b\[2K/gm, '')
    // This line appears only if the local Node.js version differs from the function's runtime.
    .replace(/^.* \| lambda \| .*\n/m, '')
    .replace(/(?<=Function\w{8}-)\w{12}\b/g, 'AI5ZE6JW1UFA')
    .replace(/^\d\d:\d\d:\d\d/gm, '12:00:02')
    .replace(/\(\d+\.\d s\)/g, '(0.9 s)');
  return drawTerminal(TITLE, [
    { command: '# The stack renames the database user bob to postgres, a name that is taken.' },
    { command: `npx cdk-custom-resource-kit ${DEPLOY.join(' ')}`, output: stable },
    { command: `psql -Atc "${USERS.query}"`, output: USERS.output },
  ]);
}

async function deploy(
  project: UserProject,
  database: Postgres,
  secrets: SecretsService,
  name: string,
): Promise<string> {
  const tutorial = readFileSync(join(ROOT, 'docs', 'start', 'getting-started.md'), 'utf8');
  for (const block of parseCodeBlocks(tutorial).filter(({ language }) => language === 'mts')) {
    const code = block.code.replace("name: 'bob'", `name: '${name}'`).replace('5433', `${database.port}`);
    project.write(parseFileName(block), code);
  }
  project.write('app.ts', APP);
  const synthesis = await project.run(['--require', require.resolve('tsx/cjs'), 'app.ts']);
  assert.equal(synthesis.status, 0, synthesis.stderr);

  project.write('terminal.cjs', 'process.stdout.isTTY = true; delete process.env.NO_COLOR;');
  const cli = join(ROOT, 'lib-node', 'local', 'cli', 'main.js');
  const { stdout, stderr } = await project.run(['--require', './terminal.cjs', cli, ...DEPLOY, ...secrets.options]);
  return stdout + stderr;
}

async function main(): Promise<void> {
  const database = await Postgres.start();
  const secrets = await new SecretsService().start();
  const project = new UserProject();
  try {
    assert.match(await deploy(project, database, secrets, 'bob'), /AppStack: CREATE_COMPLETE/);
    const output = await deploy(project, database, secrets, 'postgres');
    assert.match(output, /AppStack: UPDATE_ROLLBACK_COMPLETE/);
    const address = `postgres://postgres@localhost:${database.port}/postgres?sslmode=disable`;
    assert.equal(execFileSync('psql', ['-XAtc', USERS.query, address], { encoding: 'utf8' }), USERS.output);
    writeFileSync(PICTURE, drawRollback(output));
  } finally {
    project.remove();
    await secrets.close();
    await database.stop();
  }
}

if (require.main === module) void main();
