/** The provider's handler. Each method returns a result or throws, and the runtime responds to CloudFormation. */
import { databaseUser } from './contract';
import { dropUser, ensureDatabase, ensureUser, findOwner, withDatabase } from './database';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(databaseUser, {
  // A user from a failed or interrupted Create carries the ownership mark, so the next Create adopts it. If the user
  // has another owner, the Create fails and the user is untouched.
  create: async ({ properties, owner, owns }) =>
    withDatabase(async (client) => {
      await ensureUser(client, { owner, owns }, properties);
      await ensureDatabase(client, properties.name);
      return { physicalResourceId: properties.name, outputs: toOutputs(properties.name) };
    }),

  // Lets the runtime adopt a retained user, and recreate one that was dropped manually.
  read: async ({ physicalResourceId: name, owns }) =>
    withDatabase(async (client) =>
      owns(await findOwner(client, name)) ? { outputs: toOutputs(name), properties: { name } } : undefined,
    ),

  update: async ({ properties, owner, owns }) =>
    withDatabase(async (client) => {
      await ensureUser(client, { owner, owns }, properties);
      return { outputs: toOutputs(properties.name) };
    }),

  delete: async ({ physicalResourceId: name, owns }) =>
    withDatabase(async (client) => {
      if (owns(await findOwner(client, name))) await dropUser(client, name);
    }),
});

function toOutputs(name: string) {
  return { host: process.env.PGHOST ?? '', port: Number(process.env.PGPORT), user: name };
}
