/** Deploys examples/postgres-database against a real PostgreSQL, and runs the check as its recipe does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RemovalPolicy } from 'aws-cdk-lib';
import { Client } from 'pg';
import { synthesize, withCloudFormation } from './support';
import { postgresDatabase } from '../../examples/postgres-database/contract';
import { findDatabase } from '../../examples/postgres-database/server';
import { OrdersStack, type OrdersStackProps } from '../../examples/postgres-database/stack';
import { parseCodeBlocks } from '../docs/readme/code-blocks';
import { HttpService } from '../support/fakes/http-service';
import { Postgres } from '../support/postgres';
import { checkHandler, LocalResource, type LambdaFunction } from 'cdk-custom-resource-kit/local';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

jest.setTimeout(120_000);

const ORDERS = { name: 'orders', locale: 'C', connections: 20 };

class Secrets extends HttpService {
  protected respond() {
    return { status: 200, body: { SecretString: JSON.stringify({ username: 'postgres', password: 'embedded' }) } };
  }
}

let postgres: Postgres;
let secrets: Secrets;
let server: Client;
let environment: Record<string, string>;
let handler: LambdaFunction;
beforeAll(async () => {
  [postgres, secrets] = await Promise.all([Postgres.start(), new Secrets().start()]);
  const connection = { PGHOST: '127.0.0.1', PGPORT: String(postgres.port), PGSSLMODE: 'disable' };
  environment = { ...connection, ADMIN_SECRET: 'admin', AWS_ENDPOINT_URL_SECRETS_MANAGER: secrets.url };
  const aws = { AWS_REGION: 'us-east-1', AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test', AWS_PROFILE: '' };
  Object.assign(process.env, aws, environment);
  ({ handler } = jest.requireActual<{ handler: LambdaFunction }>('../../examples/postgres-database/handler'));
  server = new Client({ host: '127.0.0.1', port: postgres.port, user: 'postgres' });
  await server.connect();
});
afterAll(async () => {
  await server.end();
  await Promise.all([postgres.stop(), secrets.close()]);
});

/** The `oid` shows whether a database was dropped and created again. */
async function listDatabases(): Promise<readonly Readonly<Record<string, unknown>>[]> {
  const { rows } = await server.query(`
    SELECT oid, datname AS name, datcollate AS locale, datconnlimit AS connections
    FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres' ORDER BY datname`);
  return rows;
}

function orders(
  change: Partial<OrdersStackProps['database']> = {},
  removalPolicy = RemovalPolicy.DESTROY,
): { assembly: string } {
  const props = { databaseHost: 'db.example.com', adminSecretName: 'admin', removalPolicy };
  const database = { ...ORDERS, ...change };
  return { assembly: synthesize((app) => new OrdersStack(app, 'Orders', { ...props, database })) };
}

test('a database is created, changed, kept through a rejected change and its rollback, and dropped', async () => {
  await withCloudFormation(orders().assembly, { lambda: { environment } }, async (cloudFormation) => {
    await cloudFormation.deploy();
    const [created] = await listDatabases();
    expect(created).toMatchObject(ORDERS);

    await cloudFormation.deploy('Orders', orders({ connections: 30 }));
    expect(
      await cloudFormation.deploy('Orders', { ...orders({ connections: 40 }), forceRollback: true }),
    ).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
    });
    expect(await cloudFormation.deploy('Orders', orders({ locale: 'en_US.UTF-8', connections: 50 }))).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining('The locale of orders is C, not en_US.UTF-8.'),
    });
    expect(await cloudFormation.deploy('Orders', orders({ name: 'sales', connections: 50 }))).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining('The name cannot change.'),
    });
    expect(await listDatabases()).toEqual([{ ...created, connections: 30 }]);

    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
    expect(await listDatabases()).toEqual([]);
  });
});

test.each([{ name: 'sales' }, { locale: 'en_US.UTF-8' }])(
  'the change %j is rolled back in a new execution environment, and a second database can take over',
  async (change) => {
    const first = new LocalResource(handler, { coldStart: true });
    const second = new LocalResource(handler, { logicalResourceId: 'Second' });
    const wanted = { ...ORDERS, ...change, name: 'sales' };
    await first.create(ORDERS);
    const before = await listDatabases();

    expect(await first.update({ ...ORDERS, ...change })).toMatchObject({
      status: 'FAILED',
      rollback: { status: 'SUCCESS' },
    });
    expect(await listDatabases()).toEqual(before);

    await second.create(wanted);
    await first.delete();
    expect(await listDatabases()).toMatchObject([wanted]);
    await second.delete();
  },
);

test('a locale that PostgreSQL spells differently fails the Create, and leaves no database', async () => {
  const { reason } = await new LocalResource(handler).create({ ...ORDERS, locale: 'POSIX' });

  expect(reason).toContain('is C, not POSIX');
  expect(await listDatabases()).toEqual([]);
});

test('a database that was converted manually accepts its new locale, if it has kept its comment', async () => {
  const resource = new LocalResource(handler, { coldStart: true });
  await resource.create(ORDERS);
  const { mark } = (await findDatabase(server, 'orders')) ?? {};
  await server.query('DROP DATABASE orders');
  await server.query("CREATE DATABASE orders TEMPLATE template0 LOCALE 'en_US.UTF-8'");
  await server.query(`COMMENT ON DATABASE orders IS '${mark}'`);

  expect(await resource.update({ ...ORDERS, locale: 'en_US.UTF-8' })).toMatchObject({ status: 'SUCCESS' });
  expect(await resource.update(ORDERS)).toMatchObject({
    reason: expect.stringContaining('is en_US.UTF-8, not C'),
    rollback: { status: 'SUCCESS' },
  });
  await resource.delete();
  expect(await listDatabases()).toEqual([]);
});

test('a database that has lost its comment fails an Update, until it has the mark that the reason shows', async () => {
  const resource = new LocalResource(handler);
  await resource.create(ORDERS);
  await server.query('COMMENT ON DATABASE orders IS NULL');

  const { reason = '' } = await resource.update({ ...ORDERS, connections: 30 });
  expect(reason).toContain('has no ownership mark');
  await server.query(`COMMENT ON DATABASE orders IS '${/set its mark to (\w+)/.exec(reason)?.[1]}'`);

  expect(await resource.update({ ...ORDERS, connections: 30 })).toMatchObject({ status: 'SUCCESS' });
  await resource.delete();
  expect(await listDatabases()).toEqual([]);
});

test('the rollback of a rejected name succeeds, even if the database was dropped manually', async () => {
  const resource = new LocalResource(handler);
  await resource.create(ORDERS);
  await server.query('DROP DATABASE orders');

  expect(await resource.update({ ...ORDERS, name: 'sales' })).toMatchObject({
    status: 'FAILED',
    rollback: { status: 'SUCCESS' },
  });
});

test('a retained database survives a failed deployment that adds it back', async () => {
  await withCloudFormation(orders({}, RemovalPolicy.RETAIN).assembly, { lambda: { environment } }, async (stacks) => {
    await stacks.deploy();
    const before = await listDatabases();
    await stacks.destroy();

    expect(await stacks.deploy('Orders', { forceRollback: true })).toMatchObject({ status: 'ROLLBACK_COMPLETE' });
    expect([await listDatabases(), before.length]).toEqual([before, 1]);
  });
  await server.query('DROP DATABASE orders');
});

describe('the check', () => {
  const observe = async (name: string) =>
    (await server.query('SELECT datcollate, datconnlimit FROM pg_database WHERE datname = $1', [name])).rows[0];
  const rejectedChange = {
    examples: [ORDERS, { ...ORDERS, locale: 'en_US.UTF-8' }],
    observe,
    skip: { update: 'the locale is permanent' },
    onReport: () => undefined,
  };

  test('passes the rollback of the rejected change', async () => {
    const result = await checkHandler(handler, rejectedChange);

    expect(result).toMatchObject({ leftovers: [], warnings: [], passed: expect.arrayContaining(['failed-update']) });
    expect(result.skipped.map(({ rule }) => rule)).toContain('rollback');
  });

  test('reports a handler that compares with the old properties, as the recipe shows', async () => {
    const databases = new Map<string, unknown>();
    const twin = defineHandler(postgresDatabase, {
      create: async ({ properties }) => {
        databases.set(properties.name, properties);
        return { physicalResourceId: properties.name };
      },
      read: async ({ physicalResourceId: name }) => (databases.has(name) ? { properties: { name } } : undefined),
      update: async ({ physicalResourceId, properties, changed }) => {
        if (changed.includes('locale')) throw new Error('The locale cannot change.');
        databases.set(physicalResourceId, properties);
      },
      delete: async ({ physicalResourceId }) => databases.delete(physicalResourceId),
    });
    const page = readFileSync(join(__dirname, '../../docs/recipes/rejected-change.md'), 'utf8');
    const shown = parseCodeBlocks(page).find(({ language }) => language === 'text')?.code ?? 'a report';

    const check = checkHandler(twin, { ...rejectedChange, observe: (name) => databases.get(name) });

    await expect(check).rejects.toThrow(shown);
    await expect(check).rejects.toThrow('docs/recipes/rejected-change.md');
  });
});
