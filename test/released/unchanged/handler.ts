import { appendFileSync } from 'node:fs';
import { host } from './contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const report = (line: string): void => appendFileSync(String(process.env.REPORTS), `${line}\n`);

export const handler = defineHandler(host, {
  apply({ requestType, physicalResourceId, properties }) {
    report(`${requestType} ${properties.name} ${JSON.stringify(properties.flags)}`);
    return { outputs: { id: physicalResourceId } };
  },
  read: ({ physicalResourceId }) => ({ outputs: { id: physicalResourceId } }),
  delete: ({ properties }) => report(`Delete ${properties.name}`),
});
