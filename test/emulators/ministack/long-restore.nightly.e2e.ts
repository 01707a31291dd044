/** Tests how the handler of examples/long-restore deals with an interrupted Create, on a real database. */
import { markTable, withDatabase } from '../../../examples/long-restore/database';
import { handler } from '../../../examples/long-restore/handler';
import { DELIVERY_RETURN, DELIVERY_VARIABLE, UNKNOWN } from '../../../src/wire';
import { fillArchive } from '../../support/fakes/archive';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';
import { createEvent, deleteEvent } from 'cdk-custom-resource-kit/local';

const { StackId, LogicalResourceId } = createEvent();
const RESOURCE = { StackId, ResourceType: 'Custom::RestoredTable', ResourceProperties: { name: 'orders' } };
const CONTEXT = { getRemainingTimeInMillis: () => 60_000 };

let database: EmbeddedDatabase;
beforeAll(async () => {
  database = await EmbeddedDatabase.start();
  await fillArchive(database);
  Object.assign(process.env, database.environment, { [DELIVERY_VARIABLE]: DELIVERY_RETURN });
});
afterEach(async () => database.engine.exec('DROP TABLE IF EXISTS orders'));
afterAll(async () => database.stop());

const create = async () => handler(createEvent(RESOURCE), CONTEXT);
const rollBack = async () => handler(deleteEvent({ ...RESOURCE, PhysicalResourceId: UNKNOWN }), CONTEXT);
const listTables = async () =>
  (await database.engine.query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")).rows;

test('an unfinished table is adopted by the next Create, and dropped when that is interrupted', async () => {
  await create();
  expect(JSON.stringify(await create())).toContain('PENDING');

  await rollBack();

  expect(await listTables()).toEqual([]);
});

test('a retained table is kept when it is declared again and that Create is interrupted', async () => {
  await create();
  await withDatabase(async (client) =>
    markTable(client, `${StackId}/${LogicalResourceId}`, 'orders', { isFinished: true }),
  );
  expect(JSON.stringify(await create())).toContain('SUCCESS');

  await rollBack();

  expect(await listTables()).toEqual([{ tablename: 'orders' }]);
});
