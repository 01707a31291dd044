/** Reports each change to the server in play.ts, which keeps the things. */
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

async function send(report: string, id: string, list?: unknown): Promise<string> {
  const body = JSON.stringify({ report, id, list });
  const response = await fetch(String(process.env.AWS_ENDPOINT_URL), { method: 'POST', body });
  return response.text();
}

export const handler = defineHandler({
  replaceOn: ['list'],
  async create({ defaultPhysicalResourceId, properties }) {
    await send('create', defaultPhysicalResourceId, properties.list);
  },
  async update({ physicalResourceId, properties }) {
    await send('update', physicalResourceId, properties.list);
  },
  async read({ physicalResourceId }) {
    const { list } = JSON.parse(await send('read', physicalResourceId));
    return list === undefined ? undefined : { properties: { list } };
  },
  async delete({ physicalResourceId, properties }) {
    await send('delete', physicalResourceId, properties.list);
  },
});
