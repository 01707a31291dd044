/**
 * The examples' handlers pass `checkHandler`. test/runtimes/python and test/emulators check the others.
 */
import { Client } from 'pg';
import { checkHandler, LocalResource, type CheckHandlerOptions, type LambdaFunction } from '../../local';
import { Auth0 } from '../support/fakes/auth0';
import { Cloudflare } from '../support/fakes/cloudflare';
import { HttpService } from '../support/fakes/http-service';
import { Postgres } from '../support/postgres';
import { watchPromises } from '../support/promise-watch';

watchPromises();

jest.setTimeout(120_000);

const AWS = { AWS_REGION: 'us-east-1', AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test', AWS_PROFILE: '' };
const SAFE = { broken: [], leftovers: [], warnings: [], skipped: [] };

/** Loads the handler after its environment is set, because some read it on load. */
function load(file: string, environment: object): LambdaFunction {
  Object.assign(process.env, AWS, environment);
  return jest.requireActual<{ handler: LambdaFunction }>(`../../examples/${file}`).handler;
}

async function check<P extends object>(file: string, environment: object, options: CheckHandlerOptions<P>) {
  return checkHandler(load(file, environment), { ...options, onReport: () => undefined });
}

test('oauth-client', async () => {
  const auth0 = await new Auth0().start();
  const { url } = auth0;
  const environment = { AUTH0_URL: url, AUTH0_SECRET: 'auth0/management', AWS_ENDPOINT_URL_SECRETS_MANAGER: url };

  const result = await check('oauth-client/handler', environment, {
    examples: [
      { name: 'Shop', callbacks: ['https://shop.example.com'] },
      { name: 'Store' },
      { name: 'Store', generation: 2 },
    ],
    observe: (id) =>
      auth0.clients.has(id) ? { ...auth0.clients.get(id), canLogIn: auth0.canLogIn(`auth0/clients/${id}`) } : undefined,
  }).finally(async () => auth0.close());

  expect(result).toMatchObject(SAFE);
  expect([...auth0.secrets.values.keys()]).toEqual(['auth0/management']);
});

test('shared-provider', async () => {
  const cloudflare = await new Cloudflare().start();
  const { url } = cloudflare;
  const environment = { CLOUDFLARE_URL: url, CLOUDFLARE_SECRET: 'token', AWS_ENDPOINT_URL_SECRETS_MANAGER: url };

  const result = await check('shared-provider/handler', environment, {
    examples: [
      { name: 'shop.example.com', target: 'a.example.net' },
      { name: 'shop.example.com', target: 'b.example.net' },
      { name: 'store.example.com', target: 'b.example.net' },
    ],
    observe: (id) => cloudflare.records.get(id),
  }).finally(async () => cloudflare.close());

  expect(result).toMatchObject(SAFE);
});

describe('with PostgreSQL', () => {
  class Secrets extends HttpService {
    protected respond() {
      return { status: 200, body: { SecretString: JSON.stringify({ username: 'postgres', password: 'embedded' }) } };
    }
  }
  let postgres: Postgres;
  let secrets: Secrets;
  let client: Client;
  let environment: object;
  beforeAll(async () => {
    [postgres, secrets] = await Promise.all([Postgres.start(), new Secrets().start()]);
    const connection = { PGHOST: '127.0.0.1', PGPORT: String(postgres.port), PGSSLMODE: 'disable' };
    environment = { ...connection, ADMIN_SECRET: 'admin', AWS_ENDPOINT_URL_SECRETS_MANAGER: secrets.url };
    client = new Client({ host: '127.0.0.1', port: postgres.port, user: 'postgres' });
    await client.connect();
  });
  afterAll(async () => {
    await client.end();
    await Promise.all([postgres.stop(), secrets.close()]);
  });

  test('database-user', async () => {
    const result = await check('database-user/handler', environment, {
      examples: [
        { name: 'bob', passwordSecret: 'bob', connections: 9 },
        { name: 'bob', passwordSecret: 'bob' },
        { name: 'alice', passwordSecret: 'bob' },
      ],
      observe: async (name) =>
        (await client.query('SELECT rolname, rolconnlimit FROM pg_roles WHERE rolname = $1', [name])).rows[0],
    });

    expect(result).toMatchObject(SAFE);
  });

  test("database-user does not take over another owner's database that has no user of its name", async () => {
    await client.query('CREATE DATABASE billing');
    const resource = new LocalResource(load('database-user/handler', environment));

    const { reason } = await resource.create({ name: 'billing', passwordSecret: 'bob' });

    expect(reason).toContain('"billing" already exists');
    expect((await client.query("SELECT FROM pg_database WHERE datname = 'billing'")).rowCount).toBe(1);
  });

  // postgres-database.nightly.test.ts checks the change that it rejects.
  test('postgres-database', async () => {
    const orders = { name: 'orders', locale: 'C' };

    const result = await check('postgres-database/handler', environment, {
      examples: [{ ...orders, connections: 20 }, orders],
      observe: async (name) =>
        (await client.query('SELECT datcollate, datconnlimit FROM pg_database WHERE datname = $1', [name])).rows[0],
    });

    expect(result).toMatchObject(SAFE);
  });

  test('long-restore', async () => {
    await client.query(`CREATE SCHEMA archive;
      CREATE TABLE archive.orders AS SELECT generate_series(1, 3) AS id;
      CREATE TABLE archive.customers AS SELECT generate_series(1, 2) AS id`);

    const result = await check('long-restore/handler', environment, {
      examples: [{ name: 'orders', rowsAtATime: 2 }, { name: 'orders' }, { name: 'customers' }],
      observe: async (name) => {
        const { rows } = await client.query('SELECT to_regclass($1) AS found', [name]);
        return rows[0].found && (await client.query(`SELECT id FROM ${name}`)).rows;
      },
    });

    expect(result).toMatchObject(SAFE);
  });
});

test('jsii-library, whose users are fictitious', async () => {
  // The example has its own package.json, so this package's name does not resolve from there.
  jest.doMock('cdk-custom-resource-kit/runtime', () => jest.requireActual('../../lambda/runtime'), { virtual: true });
  jest.doMock('cdk-custom-resource-kit/contract', () => jest.requireActual('../../src/contract'), { virtual: true });
  // The check announces that this handler deletes nothing.
  jest.spyOn(console, 'warn').mockReturnValueOnce();

  const result = await check(
    'jsii-library/handler/database-user.handler',
    {},
    { examples: [{ name: 'a' }, { name: 'b' }] },
  );

  expect(result.passed).toEqual(expect.arrayContaining(['update', 'rollback', 'failed-update']));
});
