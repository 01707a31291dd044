import { appendFileSync } from 'node:fs';
import { login } from './contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const report = (line: string): void => appendFileSync(String(process.env.REPORTS), `${line}\n`);

export const handler = defineHandler(login, {
  apply({ requestType, properties: { name, seed } }) {
    report(`${requestType} ${name}`);
    if (seed.includes('invalid')) throw new Error(`${seed.replace('seed ', '')} is rejected`);
    return { outputs: { pin: `walnut-${seed}` } };
  },
  // The physical IDs show all that the runtime needs.
  read: () => undefined,
  delete: ({ properties }) => report(`Delete ${properties.name}`),
});
