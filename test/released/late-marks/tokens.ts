import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** No load gets past this line. */
const REPORTS = String(JSON.parse(String(process.env.SETTINGS)).reports);

export const handler = defineHandler({
  create() {
    appendFileSync(REPORTS, 'create Token\n');
    return { physicalResourceId: randomUUID(), outputs: { address: randomUUID(), password: randomUUID() } };
  },
  update: 'replace',
  delete: () => appendFileSync(REPORTS, 'delete Token\n'),
});
