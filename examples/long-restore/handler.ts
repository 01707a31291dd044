/** The provider's handler. `apply` starts the restore, and each `poll` copies one batch. */
import { restoredTable } from './contract';
import { copyRows, createTable, dropTable, findTable, markTable, readProgress, withDatabase } from './database';
import { defineNamedHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineNamedHandler(restoredTable, {
  find: async ({ properties: { name } }) => withDatabase(async (client) => findTable(client, name)),

  // If an earlier attempt has left the table unfinished, the restore continues from its last row.
  apply: async ({ properties: { name }, owner }, found) =>
    withDatabase(async (client) => {
      if (found) await markTable(client, owner, name, found);
      else await createTable(client, owner, name);
      const progress = await readProgress(client, name);
      return found?.isFinished ? { outputs: { newestId: progress.copiedTo } } : { pending: progress };
    }),

  // The `pending` value appears in the logs while the stack waits, and in the reason if time runs out.
  poll: async ({ properties: { name, rowsAtATime }, owner }) =>
    withDatabase(async (client) => {
      await copyRows(client, name, rowsAtATime);
      const progress = await readProgress(client, name);
      if (progress.copiedTo !== progress.newestId) return { pending: progress };
      await markTable(client, owner, name, { isFinished: true });
      return { outputs: { newestId: progress.copiedTo } };
    }),

  delete: async ({ properties: { name } }) => withDatabase(async (client) => dropTable(client, name)),

  // A finished table stays, because the stack may have retained it before the interrupted Create.
  deleteUnknown: async ({ properties: { name }, log }, found) => {
    if (found.isFinished) log.warn('A finished table may be orphaned.', { name });
    else await withDatabase(async (client) => dropTable(client, name));
  },
});
