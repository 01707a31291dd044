/** The provider's handler. The runtime calls `apply` and `delete` only if no other owner has the name. */
import { postgresDatabase } from './contract';
import { createDatabase, dropDatabase, findDatabase, setConnectionLimit, setMark, withServer } from './server';
import { defineNamedHandler } from 'cdk-custom-resource-kit/runtime';

const INSTEAD = 'add a second database with another name, copy the data, and then remove this one.';

export const handler = defineNamedHandler(postgresDatabase, {
  find: async ({ properties: { name }, mask }) => withServer(mask, async (server) => findDatabase(server, name)),

  apply: async ({ properties: { name, locale, connections }, changed, owner, mask }, found) =>
    withServer(mask, async (server) => {
      // A replacement would be empty. Its rollback changes the name too, but finds the database.
      if (!found && changed.includes('name')) throw new Error(`The name cannot change. Restore it, or ${INSTEAD}`);
      if (!found) await createDatabase(server, name, locale);
      await setMark(server, name, owner);

      // A new database is compared too, because PostgreSQL stores `POSIX` as `C`, which would fail every Update.
      const database = found ?? (await findDatabase(server, name));
      if (database?.locale !== locale) {
        throw new Error(`The locale of ${name} is ${database?.locale}, not ${locale}. Set it to that, or ${INSTEAD}`);
      }

      await setConnectionLimit(server, name, connections);
    }),

  delete: async ({ properties: { name }, mask }) => withServer(mask, async (server) => dropDatabase(server, name)),
});
