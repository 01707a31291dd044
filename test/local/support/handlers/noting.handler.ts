/** Notes each call in `FILE`. */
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
  // Other people's things have no `Name`: `read` tells what it is.
  read: ({ logicalResourceId, physicalResourceId, properties: { Name } }) => {
    note(logicalResourceId, `read ${physicalResourceId}`);
    return { outputs: {}, properties: { Name } };
  },
  delete: ({ logicalResourceId, physicalResourceId }) => note(logicalResourceId, `delete ${physicalResourceId}`),
});
