/** Records each call in the file that `FILE` names. */
import { appendFileSync } from 'node:fs';
import { defineHandler } from '../../../../lambda/runtime';

const note = (logicalId: string, call: string) => appendFileSync(String(process.env.FILE), `${logicalId}: ${call}\n`);

export const handler = defineHandler({
  replaceOn: ['Name'],
  create: ({ logicalResourceId, properties: { Name } }) => {
    note(logicalResourceId, `create ${String(Name)}`);
    return { physicalResourceId: String(Name) };
  },
  update: ({ logicalResourceId, physicalResourceId, changed }) =>
    note(logicalResourceId, ['update', physicalResourceId, ...changed].join(' ')),
  // Things from other providers have no `Name` in their ID, so `read` returns it.
  read: ({ logicalResourceId, physicalResourceId, properties: { Name } }) => {
    note(logicalResourceId, `read ${physicalResourceId}`);
    return { outputs: {}, properties: { Name } };
  },
  delete: ({ logicalResourceId, physicalResourceId }) => note(logicalResourceId, `delete ${physicalResourceId}`),
});
