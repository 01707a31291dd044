/** Deploys the jobs of docs/ready-made/database-migrations.md as AWS runs them: with a secret, and against a real server that requires TLS. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, Socket } from 'node:net';
import { join } from 'node:path';
import { DatabaseInstanceEngine } from 'aws-cdk-lib/aws-rds';
import { Client } from 'pg';
import { AddTask, createKnexApp, findFailure, findSample, loadSample, Secrets, synthesize } from './manual';
import { createNodeProject, createProject, install } from './projects';
import { DatabaseServer, PASSWORD, startMariaDb, startPostgres } from './servers';
import { TOOLS } from './tools';
import { createCertificate } from '../../../local/store/certificate';
import { DATABASE_VARIABLES } from '../../../src/wire/deploy-task';
import { withCloudFormation } from '../../examples/support';
import { aFolder, removeTemporaryFolders, ROOT, temporaryFolder } from '../../src/support';
import { getPort } from '../../support/port';
import { DeployTask, Job, JobDatabase, ProviderHandler } from 'cdk-custom-resource-kit';
import type { LocalCloudFormation, LocalCloudFormationOptions, StackResult } from 'cdk-custom-resource-kit/local';

const CREATE = 'CREATE TABLE products (id int)';
const ALTER = 'ALTER TABLE products ADD sku text';

const secrets = new Secrets();
let postgres: DatabaseServer;
let log: string[];
let runs: number;

async function query(text: string): Promise<unknown[]> {
  const ssl = { ca: readFileSync(postgres.certificate) };
  const client = new Client({
    host: 'localhost',
    port: postgres.port,
    user: 'admin',
    password: PASSWORD,
    database: 'postgres',
    ssl,
  });
  await client.connect();
  const { rows = [] } = await client.query({ text, rowMode: 'array' }).finally(async () => client.end());
  return rows.flat();
}
const listColumns = async () =>
  query("SELECT column_name::text FROM information_schema.columns WHERE table_name = 'products' ORDER BY 1");
const empty = async () => query('DROP SCHEMA IF EXISTS public, drizzle CASCADE; CREATE SCHEMA public');

beforeAll(async () => {
  await secrets.start();
  postgres = await startPostgres();
});
beforeEach(async () => {
  [log, runs, secrets.fields] = [[], 0, {}];
  await empty();
});
afterEach(() => expect(log.join('\n')).not.toMatch(/p@ss|p%40ss|p%%40ss/));
afterAll(async () => {
  await secrets.close();
  await postgres.stop();
  removeTemporaryFolders();
});

/** Replaces only what AWS provides: the address, Secrets Manager and the runtime's certificates. */
function configure(variables: Record<string, string> = {}, executables = {}): LocalCloudFormationOptions {
  const environment = {
    [DATABASE_VARIABLES.host]: 'localhost',
    [DATABASE_VARIABLES.port]: String(postgres.port),
    NODE_EXTRA_CA_CERTS: postgres.certificate,
    AWS_ENDPOINT_URL_SECRETS_MANAGER: secrets.url,
    ...variables,
  };
  return {
    pauseScale: 0.05,
    lambda: {
      environment,
      ...executables,
      log: ({ message }) => void log.push(message),
      observe: ({ functionName }) => void (runs += Number(functionName.includes('MigrateJob'))),
    },
  };
}

async function deployOnce(assembly: string, options: LocalCloudFormationOptions): Promise<string | undefined> {
  let failure: string | undefined;
  await withCloudFormation(assembly, options, async (stack) => void (failure = findFailure(await stack.deploy())));
  return failure;
}

const update = async (stack: LocalCloudFormation, assembly: string): Promise<StackResult> =>
  stack.deploy('Shop', { assembly });
const aWrongCertificate = () => join(aFolder({ cert: createCertificate('localhost').cert }), 'cert');

/** Accepts connections and holds them, as an Aurora cluster does while it resumes. */
async function withStall(test: (port: string) => Promise<void>): Promise<void> {
  let resumed: Promise<unknown> | undefined;
  const sockets: Socket[] = [];
  const forward = (client: Socket): void => {
    const upstream = connect(postgres.port, '127.0.0.1').on('error', () => {});
    sockets.push(upstream);
    client.pipe(upstream).pipe(client);
  };
  const server = createServer((client) => {
    sockets.push(client.on('error', () => {}));
    resumed ??= new Promise((resolve) => setTimeout(resolve, 40_000));
    void resumed.then(() => forward(client));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await test(String(getPort(server))).finally(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
}

describe("the manual's first example", () => {
  const build = (statements: readonly string[], props = {}) =>
    synthesize(loadSample('new DeployTask', createKnexApp('Knex', statements)), props);

  test('migrates over TLS, and again only for a new database', async () => {
    await withCloudFormation(build([CREATE]), configure(), async (stack) => {
      expect([findFailure(await stack.deploy()), await listColumns()]).toEqual([undefined, ['id']]);

      expect([(await update(stack, build([CREATE], { allocatedStorage: 200 }))).status, runs]).toEqual([
        'UPDATE_COMPLETE',
        1,
      ]);

      await empty();
      expect([(await update(stack, build([CREATE], { storageEncrypted: true }))).status, runs]).toEqual([
        'UPDATE_COMPLETE',
        2,
      ]);
      expect(await listColumns()).toEqual(['id']);
    });
  });

  test.each([
    ['another authority', () => ({ NODE_EXTRA_CA_CERTS: aWrongCertificate() }), /self.signed certificate/],
    ['another name', () => ({ [DATABASE_VARIABLES.host]: '127.0.0.1' }), /does not match certificate/],
  ])('fails for a certificate of %s', async (_, createVariables, cause) => {
    expect(await deployOnce(build([CREATE]), configure(createVariables()))).toMatch(cause);
    expect(await listColumns()).toEqual([]);
  });

  test('passes after a stall of 40 seconds', async () => {
    await withStall(async (port) => {
      expect(await deployOnce(build([CREATE]), configure({ [DATABASE_VARIABLES.port]: port }))).toBeUndefined();
    });
    expect(await listColumns()).toEqual(['id']);
  });

  test('fails locally with the flag to pass, and then needs no secret', async () => {
    const assembly = build([CREATE]);
    const DATABASE_URL = `postgresql://admin:${encodeURIComponent(PASSWORD)}@localhost:${postgres.port}/postgres?sslmode=no-verify`;

    expect(await deployOnce(assembly, { pauseScale: 0.05 })).toContain('pass --env DATABASE_URL=');
    expect(await deployOnce(assembly, { pauseScale: 0.05, lambda: { environment: { DATABASE_URL } } })).toBeUndefined();
    expect(await listColumns()).toEqual(['id']);
  });
});

describe('the job reaches the database that the app means', () => {
  const JOB = `
    import { execFileSync } from 'node:child_process';
    import { Client } from 'pg';
    export async function handler() {
      const sql = 'SELECT current_database() AS name';
      const client = new Client(process.env.DATABASE_URL);
      await client.connect();
      const { rows } = await client.query(sql).finally(() => client.end());
      const ofPsql = execFileSync(process.env.PSQL, [process.env.DATABASE_URL, '-XAtc', sql], { encoding: 'utf8' });
      console.log('REACHED', JSON.stringify([rows[0].name, ofPsql.trim()]));
    }`;
  const ODD_NAME = 'my shop$%41&é@:+';
  const PSQL =
    process.env.PATH?.split(':')
      .map((folder) => join(folder, 'psql'))
      .find(existsSync) ?? 'psql';
  let entry: string;
  beforeAll(async () => {
    entry = join(createNodeProject('Knex', { 'lib/job.js': JOB }), 'lib/job.js');
    for (const name of ['shop', 'reports', 'shop#2', ODD_NAME]) await query(`CREATE DATABASE "${name}"`);
  });

  /** Deploys one task for each name. */
  function build(...names: (string | undefined)[]): string {
    const addTasks: AddTask = function (vpc, instance) {
      for (const [index, databaseName] of names.entries()) {
        const options = { vpc, database: JobDatabase.fromInstance(instance, { databaseName }) };
        new DeployTask(this, `Task${index}`, { job: Job.fromHandler(ProviderHandler.fromEntry(entry), options) });
      }
    };
    return synthesize(addTasks, { databaseName: 'shop' });
  }
  const listReached = () => log.flatMap((line) => /REACHED (.*)/.exec(line)?.[1] ?? []).map((json) => JSON.parse(json));

  test("with pg and psql, and fails for the secret's other name until databaseName settles it", async () => {
    secrets.fields = { dbname: 'reports' };

    await withCloudFormation(build(undefined), configure({ PSQL }), async (stack) => {
      expect(findFailure(await stack.deploy())).toMatch(/"reports", but the stack names "shop".* databaseName/);
      expect(listReached()).toEqual([]);

      expect([findFailure(await update(stack, build('shop'))), listReached()]).toEqual([undefined, [['shop', 'shop']]]);

      log = [];
      expect(findFailure(await update(stack, build('reports', ODD_NAME)))).toBeUndefined();
      expect(listReached().sort()).toEqual([ODD_NAME, 'reports'].map((name) => [name, name]));

      log = [];
      expect(findFailure(await update(stack, build('shop#2', ODD_NAME)))).toContain(
        '"shop#2" cannot be in DATABASE_URL',
      );
      expect(listReached()).toEqual([]);
    });
  });

  test("psql verifies the server with the app's own PGSSLROOTCERT", async () => {
    const options = configure({ PSQL, PGSSLROOTCERT: aWrongCertificate() });

    expect(await deployOnce(build(undefined), options)).toMatch(/certificate verify failed/);
  });
});

test.each(TOOLS)('$title migrates over TLS, with the URL of its job', async (tool) => {
  const executables = install(tool.handler);
  const assembly = synthesize(function (vpc, instance) {
    const { job } = createProject(tool, [CREATE], { vpc, database: JobDatabase.fromInstance(instance) });
    new DeployTask(this, 'Migrate', { job });
  });

  expect([await deployOnce(assembly, configure({}, executables)), await listColumns()]).toEqual([undefined, ['id']]);
  // Django does not verify the server.
  if (executables.python !== undefined) return;
  const wrong = configure({ NODE_EXTRA_CA_CERTS: aWrongCertificate() }, executables);
  expect(await deployOnce(assembly, wrong)).toMatch(/self.signed certificate/);
});

describe('Alembic', () => {
  const requirements = join(ROOT, 'examples/migration-python/function/requirements.txt');
  let venv: string;
  const run = (cwd: string, ...args: string[]) => execFileSync(join(venv, 'bin/python'), ['-m', ...args], { cwd });
  beforeAll(() => {
    venv = temporaryFolder();
    execFileSync('python3', ['-m', 'venv', venv]);
    run(venv, 'pip', 'install', '--quiet', '--disable-pip-version-check', 'boto3', '--requirement', requirements);
  });

  function build(
    statements: readonly string[],
    environment = {},
    handler = findSample('# migrate/index.py, with Alembic'),
  ): string {
    const folder = aFolder({ 'index.py': handler, 'requirements.txt': readFileSync(requirements, 'utf8') });
    run(folder, 'alembic', 'init', 'migrations');
    copyFileSync(postgres.certificate, join(folder, 'global-bundle.pem'));
    for (const [index, sql] of statements.entries()) {
      const head = `revision, down_revision = "r${index}", ${index === 0 ? 'None' : `"r${index - 1}"`}`;
      writeFileSync(
        join(folder, `migrations/versions/r${index}.py`),
        `from alembic import op\n${head}\ndef upgrade(): op.execute("${sql}")\n`,
      );
    }
    const addTask: AddTask = function (vpc, instance, service) {
      const options = { vpc, database: JobDatabase.fromInstance(instance), environment };
      new DeployTask(this, 'Migrate', {
        job: Job.fromHandler(ProviderHandler.fromPython(join(folder, 'index.py')), options),
        before: [service],
      });
    };
    return synthesize(addTask);
  }
  const withPython = (variables = {}) => configure(variables, { python: join(venv, 'bin/python') });

  test('migrates over TLS after a stall of 40 seconds, applies a new revision, and reports a broken one', async () => {
    await withStall(async (port) =>
      withCloudFormation(build([CREATE]), withPython({ [DATABASE_VARIABLES.port]: port }), async (stack) => {
        expect([findFailure(await stack.deploy()), await listColumns()]).toEqual([undefined, ['id']]);
        expect(findFailure(await update(stack, build([CREATE, ALTER])))).toBeUndefined();
        expect(findFailure(await update(stack, build([CREATE, ALTER, ALTER])))).toMatch(/"sku" .* already exists/);
        expect([runs, await listColumns()]).toEqual([3, ['id', 'sku']]);
      }),
    );
  });

  test('fails without a migration', async () => {
    expect(await deployOnce(build([]), withPython())).toContain('Found no migrations');
  });

  test("verifies the server with the manual's variables", async () => {
    const assembly = build([CREATE], JSON.parse(findSample('"PGSSLROOTCERT"')));

    expect(await deployOnce(assembly, withPython({ PGSSLROOTCERT: aWrongCertificate() }))).toMatch(
      /certificate verify failed/,
    );
    expect([await deployOnce(assembly, withPython()), await listColumns()]).toEqual([undefined, ['id']]);
  });

  test('does not reveal the password when it quotes the URL', async () => {
    const handler = findSample('# migrate/index.py, with Alembic').replace('.replace("%", "%%")', '');

    expect(await deployOnce(build([CREATE], {}, handler), withPython())).toMatch(
      /invalid interpolation syntax in 'postgresql:..admin:\*+@/,
    );
  });
});

test('MySQL: the recipe migrates over TLS, reports a broken migration, and fails for a wrong certificate', async () => {
  const server = await startMariaDb();
  const build = (statements: readonly string[]) =>
    synthesize(loadSample('connectsTo', createKnexApp('Knex and MySQL', statements)), {
      engine: DatabaseInstanceEngine.MYSQL,
    });
  const variables = { DB_HOST: 'localhost', DB_PORT: String(server.port), NODE_EXTRA_CA_CERTS: server.certificate };

  await withCloudFormation(build([CREATE]), configure(variables), async (stack) => {
    expect(findFailure(await stack.deploy())).toBeUndefined();
    expect(findFailure(await update(stack, build([CREATE, ALTER])))).toBeUndefined();
    expect(findFailure(await update(stack, build([CREATE, ALTER, ALTER])))).toContain("Duplicate column name 'sku'");
    expect(runs).toBe(3);
    const wrong = configure({ ...variables, NODE_EXTRA_CA_CERTS: aWrongCertificate() });
    expect(await deployOnce(build([CREATE]), wrong)).toMatch(/self.signed certificate/);
  }).finally(async () => server.stop());
});
