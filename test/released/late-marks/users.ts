import { appendFileSync } from 'node:fs';
import { STSClient } from '@aws-sdk/client-sts';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const client = new STSClient();

const report = (line: string): void => appendFileSync(String(process.env.REPORTS), `${line}\n`);
const describe = (id: string) => ({ outputs: { address: `${id}.example`, password: `${id}-ferry` } });

export const handler = defineHandler({
  replaceOn: ['name', 'key'],
  create({ properties }) {
    report(`create ${properties.name}`);
    return { physicalResourceId: String(properties.name), ...describe(String(properties.name)) };
  },
  update({ properties, physicalResourceId }) {
    report(`update ${physicalResourceId}`);
    if (properties.size === 0) throw new Error(`${properties.key} is rejected`);
    return describe(physicalResourceId);
  },
  read: ({ physicalResourceId }) => describe(physicalResourceId),
  delete({ physicalResourceId }) {
    client.destroy();
    report(`delete ${physicalResourceId}`);
  },
});
