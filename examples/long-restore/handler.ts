/**
 * The provider's function. What takes an hour is begun by `create` and carried on by `poll`, part by part.
 */
import { restoredTable } from './contract';
import {
  copyRows,
  dropTable,
  finishTable,
  makeTable,
  progressOf,
  stateOf,
  withDatabase,
  type Progress,
} from './database';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler(restoredTable, {
  // If the stack has left the table behind or retained it, `create` adopts it.
  create: async ({ properties: { name }, checkpoint, owner }) =>
    withDatabase(async (client) => {
      const state = await stateOf(client, owner, name);
      if (state === undefined) await checkpoint(makeTable(client, owner, name), () => name);
      const progress = await progressOf(client, name);
      if (state === 'finished') return { physicalResourceId: name, ...outputsOf(progress) };
      return { physicalResourceId: name, pending: progress };
    }),

  // What is pending is shown while the stack waits, and in the reason if its time runs out.
  poll: async ({ physicalResourceId: name, properties, owner }) =>
    withDatabase(async (client) => {
      await copyRows(client, name, properties.rowsAtATime);
      const progress = await progressOf(client, name);
      if (progress.copiedTo !== progress.newestId) return { pending: progress };
      await finishTable(client, owner, name);
      return outputsOf(progress);
    }),

  read: async ({ physicalResourceId: name, owner }) =>
    withDatabase(async (client) => {
      if ((await stateOf(client, owner, name)) === undefined) return undefined;
      return { ...outputsOf(await progressOf(client, name)), properties: { name } };
    }),

  update: async ({ physicalResourceId: name }) =>
    withDatabase(async (client) => outputsOf(await progressOf(client, name))),

  delete: async ({ physicalResourceId: name, owner }) =>
    withDatabase(async (client) => {
      if ((await stateOf(client, owner, name)) !== undefined) await dropTable(client, name);
    }),

  // A finished table stays, because the stack may have retained it before the interrupted Create.
  deleteUnknown: async ({ properties: { name = '' }, owner, log }) =>
    withDatabase(async (client) => {
      const state = await stateOf(client, owner, name);
      if (state === 'restoring') await dropTable(client, name);
      if (state === 'finished') log.warn('a finished table is left behind', { name });
    }),
});

function outputsOf({ copiedTo }: Progress) {
  return { outputs: { newestId: copiedTo } };
}
