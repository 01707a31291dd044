/** Follows the advice on a server's address, in docs/start/getting-started.md and docs/write/handlers.md. */
import * as pg from 'pg';
import { edit } from './dns-service';
import { aResource, InProcessStack, RETAIN } from './in-process-stack';
import { loadHandler, loadModule, readSample } from './samples';
import { Postgres } from '../../support/postgres';

describe("the tutorial's user", () => {
  const CONTRACT = readSample('start/getting-started.md', 'lib/database-user.contract.ts');
  const HANDLER = readSample('start/getting-started.md', 'lib/database-user.handler.ts');

  class SecretsManager {
    getSecretValue = async () => ({ SecretString: JSON.stringify({ username: 'postgres', password: 'local-only' }) });
  }

  let first: Postgres;
  let second: Postgres;

  beforeAll(async () => {
    [first, second] = await Promise.all([Postgres.start(), Postgres.start()]);
  }, 120_000);
  afterEach(async () => {
    for (const server of [first, second]) await query(server, 'DROP ROLE IF EXISTS bob');
  });
  afterAll(async () => {
    for (const server of [first, second]) await server.stop();
  });

  async function query({ port }: Postgres, statement: string): Promise<Record<string, string>[]> {
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'postgres' });
    await client.connect();
    const { rows } = await client.query(statement);
    await client.end();
    return rows;
  }

  const findBob = async (server: Postgres) =>
    query(server, "SELECT oid, shobj_description(oid, 'pg_authid') AS mark FROM pg_roles WHERE rolname = 'bob'");

  function aUser(change: object = {}) {
    const secrets = { adminSecret: 'shop/admin', passwordSecret: 'shop/bob' };
    const properties = { host: '127.0.0.1', port: first.port, name: 'bob', ...secrets, ...change };
    return { Bob: aResource(properties, { Type: 'Custom::DatabaseUser' }) };
  }

  async function aDeployedStack(contract = CONTRACT): Promise<InProcessStack> {
    const modules = { pg, '@aws-sdk/client-secrets-manager': { SecretsManager } };
    const handler = loadHandler(HANDLER, { ...modules, './database-user.contract': loadModule(contract) });
    const stack = new InProcessStack(handler);
    expect(await stack.deploy(aUser())).toBe('CREATE_COMPLETE');
    return stack;
  }

  test('outlasts a new host name of its server, and the rollback of one', async () => {
    const stack = await aDeployedStack();
    const before = await findBob(first);
    const renamed = aUser({ host: 'localhost', connections: 7 });

    expect(await stack.deploy(renamed, { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(await stack.deploy(renamed)).toBe('UPDATE_COMPLETE');

    expect([await findBob(first), await first.users()]).toEqual([before, ['bob 7']]);
  });

  test('is created on an empty server, also after a rollback, and stays on the old one', async () => {
    const stack = await aDeployedStack();
    const before = await findBob(first);
    const moved = aUser({ port: second.port });

    expect(await stack.deploy(moved, { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(await stack.deploy(moved)).toBe('UPDATE_COMPLETE');
    expect(await second.users()).toEqual(['bob 5']);

    await stack.cloud.destroy();
    expect([await findBob(first), await second.users()]).toEqual([before, []]);
  });

  test('is updated on a restored copy', async () => {
    const stack = await aDeployedStack();
    const [original] = await findBob(first);
    await query(second, `CREATE ROLE bob LOGIN; COMMENT ON ROLE bob IS '${original?.mark}'`);

    expect(await stack.deploy(aUser({ port: second.port, connections: 7 }))).toBe('UPDATE_COMPLETE');

    expect([await first.users(), await second.users()]).toEqual([['bob 5'], ['bob 7']]);
  });

  test('cannot move to a server on which another owner has its name', async () => {
    const stack = await aDeployedStack();
    await query(second, 'CREATE ROLE bob LOGIN CONNECTION LIMIT 99');

    expect(await stack.deploy(aUser({ port: second.port }))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect([await first.users(), await second.users()]).toEqual([['bob 5'], ['bob 99']]);
  });

  test('can be deleted once its privileges are revoked', async () => {
    const stack = await aDeployedStack();
    await query(first, 'GRANT CREATE ON SCHEMA public TO bob');
    expect(await stack.cloud.destroy()).toMatchObject({ status: 'DELETE_FAILED' });

    await query(first, 'REVOKE CREATE ON SCHEMA public FROM bob');

    expect(await stack.cloud.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
    expect(await first.users()).toEqual([]);
  });

  test('cannot get a new host name if that is in replaceOn', async () => {
    const stack = await aDeployedStack(edit(CONTRACT, "['name']", "['host', 'name']"));

    expect(await stack.deploy(aUser({ host: 'localhost' }))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect([stack.reason, await first.users()]).toEqual([expect.stringContaining('already exists'), ['bob 5']]);
  });
});

describe('a topic without a mark', () => {
  const PRINTED = readSample('write/handlers.md', 'broker-topic.handler.ts');
  const UNLISTED = PRINTED.replaceAll('String(properties.name)', "properties.host + '/' + properties.name");
  const LISTED = edit(UNLISTED, "['name']", "['host', 'name']");

  const aTopic = (host: string, attributes?: object) => ({
    Topic: aResource({ host, name: 'orders', days: 7 }, attributes),
  });

  /** The host `alias` is another name of `old`, and another owner has a topic on `taken`. */
  async function move(code: string, host: string, attributes?: object) {
    const topics = new Map([['taken/orders', { days: 99 }]]);
    const resolve = (name: string) => name.replace('alias', 'old');
    const api = {
      findTopic: async (name: string) => topics.get(resolve(name)),
      createTopic: async (name: string) => topics.set(resolve(name), { days: 0 }),
      setRetention: async (name: string, days: number) => topics.set(resolve(name), { days }),
      deleteTopic: async (name: string) => topics.delete(resolve(name)),
    };
    const stack = new InProcessStack(loadHandler(code, { './broker-api': api }));
    await stack.deploy(aTopic('old', attributes));

    const status = await stack.deploy(aTopic(host, attributes));
    return [status, [...topics].map(([name, { days }]) => `${name} ${days}`)];
  }

  test('moves to an empty server, and is deleted on the old one unless it is retained', async () => {
    expect(await move(LISTED, 'new')).toEqual(['UPDATE_COMPLETE', ['taken/orders 99', 'new/orders 7']]);
    expect(await move(LISTED, 'new', RETAIN)).toEqual([
      'UPDATE_COMPLETE',
      ['taken/orders 99', 'old/orders 7', 'new/orders 7'],
    ]);
  });

  test.each(['alias', 'taken'])('cannot move to the host %s, which has its name', async (host) => {
    expect(await move(LISTED, host)).toEqual(['UPDATE_ROLLBACK_COMPLETE', ['taken/orders 99', 'old/orders 7']]);
  });

  test("overwrites another owner's topic if replaceOn lacks the host", async () => {
    expect(await move(UNLISTED, 'taken')).toEqual(['UPDATE_COMPLETE', ['taken/orders 7', 'old/orders 7']]);
  });
});
