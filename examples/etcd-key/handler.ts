import { etcdKey } from './contract';
import { defineNamedHandler } from 'cdk-custom-resource-kit/runtime';

const encode = (value: string): string => Buffer.from(value).toString('base64');

/** https://etcd.io/docs/v3.5/dev-guide/api_grpc_gateway/ */
async function call(action: string, body: object): Promise<{ kvs?: object[]; succeeded?: boolean }> {
  const response = await fetch(`${process.env.ETCD_URL}/v3/kv/${action}`, {
    method: 'POST',
    body: JSON.stringify(body),
  });
  const reply = await response.text();
  if (!response.ok) throw new Error(`etcd responded with ${response.status}: ${reply}`);
  return JSON.parse(reply);
}

export const handler = defineNamedHandler(etcdKey, {
  hasMark: false, // A key has only its value, and the application reads that.

  find: async ({ properties: { key } }) => (await call('range', { key: encode(key) })).kvs?.[0],

  apply: async ({ properties }, found) => {
    const [key, value] = [encode(properties.key), encode(properties.value)];
    // A plain put would overwrite a key that another owner has created since `find`.
    const compare = found ? [] : [{ key, target: 'VERSION', result: 'EQUAL', version: 0 }];
    const { succeeded } = await call('txn', { compare, success: [{ request_put: { key, value } }] });
    if (!succeeded) throw new Error(`${properties.key} already exists.`);
  },

  delete: async ({ properties: { key } }) => call('deleterange', { key: encode(key) }),
});
