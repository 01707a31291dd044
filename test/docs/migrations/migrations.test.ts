/**
 * Deploys the handlers of docs/ready-made/migration-tools.md and docs/ready-made/database-migrations.md, with the real tools and a real PostgreSQL.
 *
 * To use your own server on 127.0.0.1, set `POSTGRES_PORT`. It must trust the user `postgres`, and have no TLS. The
 * tests then create and drop a database of their own.
 */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import { App, Stack } from 'aws-cdk-lib';
import { Code, Function as LambdaFunction, Runtime } from 'aws-cdk-lib/aws-lambda';
import { Client } from 'pg';
import { createKnexApp, loadSample, synthesize as synthesizeShop } from './manual';
import { createProject, install } from './projects';
import { Tool, TOOLS } from './tools';
import { withCloudFormation } from '../../examples/support';
import { aFolder, removeTemporaryFolders, temporaryFolder } from '../../src/support';
import { Postgres } from '../../support/postgres';
import { DeployTask, ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';
import type { InvocationRecord, StackResult } from 'cdk-custom-resource-kit/local';

const CREATE = 'CREATE TABLE products (id int)';
const SKU = 'ALTER TABLE products ADD sku text';
const PRICE = 'ALTER TABLE products ADD price numeric';

const ownPort = process.env.POSTGRES_PORT;
const database = ownPort === undefined ? 'postgres' : `migrations_${randomBytes(4).toString('hex')}`;
let server: Postgres | undefined;
const findUrl = (name = database): string => `postgresql://postgres:any@127.0.0.1:${server?.port ?? ownPort}/${name}`;

async function query(sql: string, name = database): Promise<unknown[]> {
  const client = new Client(findUrl(name));
  await client.connect();
  const { rows = [] } = await client.query({ text: sql, rowMode: 'array' }).finally(async () => client.end());
  return rows.flat();
}

async function listColumns(): Promise<string> {
  const sql =
    "SELECT column_name::text FROM information_schema.columns WHERE table_name = 'products' ORDER BY ordinal_position";
  return (await query(sql)).join(' ');
}

beforeAll(async () => {
  if (ownPort === undefined) server = await Postgres.start();
  else await query(`CREATE DATABASE ${database}`, 'postgres');
});
beforeEach(async () => query('DROP SCHEMA IF EXISTS public, drizzle CASCADE; CREATE SCHEMA public'));
afterAll(async () => {
  await (server?.stop() ?? query(`DROP DATABASE ${database} WITH (FORCE)`, 'postgres'));
  removeTemporaryFolders();
});

function synthesize(tool: Tool, statements: readonly string[], hasFailingSibling = false): string {
  const app = new App({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const code = Code.fromInline(`exports.handler = async () => ${statements.length}`);
  const service = new LambdaFunction(stack, 'Service', {
    code,
    handler: 'index.handler',
    runtime: Runtime.NODEJS_22_X,
  });
  const task = new DeployTask(stack, 'Migrate', { job: createProject(tool, statements).job, before: [service] });
  if (hasFailingSibling) {
    const failing = aFolder({ 'index.js': 'throw new Error("The service is not healthy.");' });
    const provider = new ResourceProvider(stack, 'Provider', {
      handler: ProviderHandler.fromAsset(failing, 'index.handler'),
    });
    new TypedCustomResource(stack, 'Sibling', { provider, resourceType: 'Custom::Sibling' }).node.addDependency(task);
  }
  const { directory, stacks } = app.synth();
  const warnings = stacks.flatMap(({ messages }) => messages).filter(({ id }) => id.startsWith('/Shop/Migrate/Job'));
  // Without migrations, esbuild rightly warns that an import matches no file.
  if (statements.length > 0) expect(warnings.map(({ entry }) => entry.data)).toEqual([]);
  return directory;
}

const findReason = ({ events }: StackResult) => events.find(({ status }) => status.endsWith('_FAILED'))?.reason;

test("the guide's first migration runs, and one that fails shows the database's message and is rolled back", async () => {
  const build = (...statements: string[]) =>
    synthesizeShop(loadSample('new DeployTask', createKnexApp('Knex', statements)));
  const options = { pauseScale: 0.05, lambda: { environment: { DATABASE_URL: findUrl() } } };

  await withCloudFormation(build(CREATE, SKU), options, async (cloudFormation) => {
    expect([(await cloudFormation.deploy()).status, await listColumns()]).toEqual(['CREATE_COMPLETE', 'id sku']);

    const broken = await cloudFormation.deploy('Shop', { assembly: build(CREATE, SKU, SKU) });

    expect([broken.status, await listColumns()]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 'id sku']);
    expect(findReason(broken)).toContain('column "sku" of relation "products" already exists');
  });
});

describe.each(TOOLS)('$title', (tool) => {
  let executables: ReturnType<typeof install>;
  beforeAll(() => void (executables = install(tool.handler)));

  const toOptions = (variables = {}, observe?: (record: InvocationRecord) => void) => ({
    pauseScale: 0.05,
    lambda: { ...executables, environment: { DATABASE_URL: findUrl(), ...variables }, observe },
  });

  /** Deploys a new stack, and returns the reason if that fails. */
  async function create(statements: readonly string[], variables = {}): Promise<string | undefined> {
    let reason: string | undefined;
    await withCloudFormation(synthesize(tool, statements), toOptions(variables), async (cloudFormation) => {
      reason = findReason(await cloudFormation.deploy());
    });
    return reason;
  }

  async function runCli(statements: readonly string[]): Promise<void> {
    const env = { PATH: process.env.PATH, DATABASE_URL: findUrl() };
    const options = { cwd: createProject(tool, statements).folder, env };
    await promisify(execFile)(executables.python ?? executables.node ?? '', tool.cli.split(' '), options);
  }

  test('create, a new migration, a broken one, a failing sibling and destroy', async () => {
    let runs = 0;
    const options = toOptions({}, ({ functionName }) => void (runs += Number(functionName.includes('MigrateJob'))));
    const summarize = async ({ status }: StackResult) => [status, runs, await listColumns()];

    await withCloudFormation(synthesize(tool, [CREATE]), options, async (cloudFormation) => {
      const deploy = async (assembly: string) => cloudFormation.deploy('Shop', { assembly });

      const created = await cloudFormation.deploy();
      expect([findReason(created), ...(await summarize(created))]).toEqual([undefined, 'CREATE_COMPLETE', 1, 'id']);

      expect(await summarize(await deploy(synthesize(tool, [CREATE, SKU])))).toEqual(['UPDATE_COMPLETE', 2, 'id sku']);

      const broken = await deploy(synthesize(tool, [CREATE, SKU, SKU]));
      expect(await summarize(broken)).toEqual(['UPDATE_ROLLBACK_COMPLETE', 3, 'id sku']);
      expect(findReason(broken)).toContain('column "sku" of relation "products" already exists');

      const rolledBack = await deploy(synthesize(tool, [CREATE, SKU, PRICE], true));
      expect(await summarize(rolledBack)).toEqual(['UPDATE_ROLLBACK_COMPLETE', 4, 'id sku price']);
      expect(findReason(rolledBack)).toContain('The service is not healthy.');

      expect(await summarize(await cloudFormation.destroy())).toEqual(['DELETE_COMPLETE', 4, 'id sku price']);
    });
  });

  // Each statement fails if it runs twice.
  test("neither the job nor the tool's CLI repeats a migration of the other", async () => {
    await runCli([CREATE]);
    expect(await listColumns()).toBe('id');

    expect([await create([CREATE, SKU]), await listColumns()]).toEqual([undefined, 'id sku']);

    await runCli([CREATE, SKU, PRICE]);
    expect(await listColumns()).toBe('id sku price');
  });

  test('the deployment fails if the job finds no migration', async () => {
    expect(await create([])).toContain('Found no migrations');
  });

  test('with PGSSLMODE, the job does not use a server without TLS', async () => {
    const reason = await create([CREATE], { PGSSLMODE: tool.handler === 'Django' ? 'require' : 'verify-full' });

    expect([reason, await listColumns()]).toEqual([expect.stringContaining('server does not support SSL'), '']);
  });
});
