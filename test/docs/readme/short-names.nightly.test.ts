/** Follows docs/write/apply.md on naming a thing after its default ID, with tables in PostgreSQL. */
import { Client } from 'pg';
import { aResource, InProcessStack } from './in-process-stack';
import { loadHandler, readSample } from './samples';
import { Postgres } from '../../support/postgres';

const LOGICAL_ID = 'CustomerSupportAssistantKnowledgeBaseDocumentEmbeddings667AA50C';
const SHORTENED = readSample('write/apply.md', 'sessions.handler.ts');
const WHOLE = SHORTENED.replaceAll('toName(id)', 'id');

let postgres: Postgres;
let client: Client;

beforeAll(async () => {
  postgres = await Postgres.start();
  client = new Client({ host: '127.0.0.1', port: postgres.port, user: 'postgres' });
  await client.connect();
});
beforeEach(async () => client.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public'));
afterAll(async () => {
  await client.end();
  await postgres.stop();
});

const tables = {
  putCache: async (name: string) => {
    await client.query(`CREATE TABLE IF NOT EXISTS "${name}" ()`);
    return { host: 'localhost' };
  },
  deleteCache: async (name: string) => client.query(`DROP TABLE IF EXISTS "${name}"`),
};

const load = (code: string) => loadHandler(code, { './cache-api': tables });
const aTable = (megabytes: number) => ({ [LOGICAL_ID]: aResource({ megabytes }) });

async function listTables(): Promise<string[]> {
  const { rows } = await client.query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'");
  return rows.map(({ tablename }) => tablename);
}

test.each([
  ['keeps the new table if its name has the end of the ID', SHORTENED, [expect.stringMatching(/^[a-z0-9-]{40}$/)]],
  ['drops the only table if its name is the whole ID', WHOLE, []],
])('a replacement %s', async (_, code, expected) => {
  const stack = new InProcessStack(load(code.replace('apply:', "replaceOn: ['megabytes'], read: () => ({}), apply:")));
  await stack.deploy(aTable(256));

  expect(await stack.deploy(aTable(512))).toBe('UPDATE_COMPLETE');

  expect(await listTables()).toEqual(expected);
});

test('a retained table whose name is truncated survives a replacement', async () => {
  const stack = new InProcessStack(load(WHOLE.replace('apply:', "replaceOn: ['megabytes'], read: () => ({}), apply:")));
  const retained = { DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' };
  await stack.deploy(aTable(256));
  await stack.deploy({ [LOGICAL_ID]: aResource({ megabytes: 256 }, retained) });

  expect(await stack.deploy({ [LOGICAL_ID]: aResource({ megabytes: 512 }, retained) })).toBe('UPDATE_COMPLETE');

  expect(await listTables()).toEqual([LOGICAL_ID]);
});

test('a deployed handler that begins to shorten its names orphans its table', async () => {
  const stack = new InProcessStack(load(WHOLE));
  await stack.deploy(aTable(256));

  await stack.deploy(aTable(512), { code: load(SHORTENED) });
  await stack.cloud.destroy();

  expect(await listTables()).toEqual([LOGICAL_ID]);
});
