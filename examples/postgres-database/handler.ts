/** The provider's handler. Each method returns a result or throws, and the runtime responds to CloudFormation. */
import { postgresDatabase } from './contract';
import { createDatabase, dropDatabase, findDatabase, setConnectionLimit, withServer } from './server';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const PERMANENT = ['name', 'locale'] as const;
type Permanent = Readonly<Record<(typeof PERMANENT)[number], string>>;

export const handler = defineHandler(postgresDatabase, {
  create: async (request) =>
    withServer(request, async (server) => {
      const { properties, owner, owns, checkpoint } = request;
      const { name } = properties;
      // A database with this mark is retained, or from an earlier attempt. Any other one fails with "already exists".
      if (!owns((await findDatabase(server, name))?.mark)) {
        await checkpoint(createDatabase(server, properties, owner), () => name);
      }
      // PostgreSQL stores `POSIX` as `C`, for example. That difference would fail every Update, and its rollback.
      const locale = (await findDatabase(server, name))?.locale;
      if (locale !== properties.locale) {
        throw new Error(
          `The database ${name} has the locale ${locale}, not ${properties.locale}. Set \`locale\` to that.`,
        );
      }
      await setConnectionLimit(server, name, properties.connections);
      return { physicalResourceId: name };
    }),

  // `update` and `read` do not test the mark, because a database that was converted or restored manually has lost it.
  update: async (request) =>
    withServer(request, async (server) => {
      const { physicalResourceId: name, properties } = request;
      const database = await findDatabase(server, name);
      if (!database) throw new Error(`The database ${name} is gone.`);
      rejectChanges(database, properties);
      await setConnectionLimit(server, name, properties.connections);
    }),

  read: async (request) =>
    withServer(request, async (server) => ((await findDatabase(server, request.physicalResourceId)) ? {} : undefined)),

  delete: async (request) =>
    withServer(request, async (server) => {
      const { physicalResourceId: name, owns } = request;
      if (owns((await findDatabase(server, name))?.mark)) await dropDatabase(server, name);
    }),
});

/** Compares with the real database. A rollback also changes the properties, but to the values that it still has. */
function rejectChanges(actual: Permanent, wanted: Permanent): void {
  for (const key of PERMANENT) {
    if (actual[key] === wanted[key]) continue;
    throw new Error(
      `The ${key} of the database ${actual.name} cannot change from ${actual[key]} to ${wanted[key]}. ` +
        'Add a second database with another name, copy the data, and then remove this one.',
    );
  }
}
