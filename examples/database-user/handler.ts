/** The provider's function: it only returns or throws. */
import { databaseUser } from './contract';
import { dropUser, ensureDatabase, ensureUser, ownerOfUser, withDatabase } from './database';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(databaseUser, {
  // What a create has made that failed or was cut off carries the owner's mark: the next one takes it over. A
  // user of somebody else is refused, and stays.
  create: async ({ properties, owner, owns }) =>
    withDatabase(async (client) => {
      await ensureUser(client, { owner, owns }, properties);
      await ensureDatabase(client, properties.name);
      return { physicalResourceId: properties.name, outputs: outputsOf(properties.name) };
    }),

  // Lets the runtime take back a retained user, and recreate one that was dropped manually.
  read: async ({ physicalResourceId: name, owns }) =>
    withDatabase(async (client) =>
      owns(await ownerOfUser(client, name)) ? { outputs: outputsOf(name), properties: { name } } : undefined,
    ),

  update: async ({ properties, owner, owns }) =>
    withDatabase(async (client) => {
      await ensureUser(client, { owner, owns }, properties);
      return { outputs: outputsOf(properties.name) };
    }),

  delete: async ({ physicalResourceId: name, owns }) =>
    withDatabase(async (client) => {
      if (owns(await ownerOfUser(client, name))) await dropUser(client, name);
    }),
});

function outputsOf(name: string) {
  return { host: process.env.PGHOST ?? '', port: Number(process.env.PGPORT), user: name };
}
