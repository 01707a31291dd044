/** Runs a handler that tests its mark itself, as the manual of 0.10.0 printed it. */
import { transformSync } from 'esbuild';
import * as runtime from '../../../../lambda/runtime';
import { checkHandler, LocalResource, succeeded } from '../../../../local';
import { readSample, SAMPLES_0_10_0 } from '../../../docs/readme/samples';

const PRINTED = readSample(SAMPLES_0_10_0, 'dns-record.handler.ts');
const WITHOUT_REJECTION = PRINTED.replace(/^.*belongs to another owner.*$/m, '');
const WWW = { name: 'www', value: '192.0.2.1' };

function load(source: string) {
  const records = new Map<string, { value: string; comment: string }>();
  const api = {
    findRecord: async (name: string) => records.get(name),
    putRecord: async (name: string, record: { value: string; comment: string }) => void records.set(name, record),
    deleteRecord: async (name: string) => void records.delete(name),
  };
  const loaded: { exports: { handler?: runtime.LambdaHandler } } = { exports: {} };
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs' });
  new Function('module', 'require', code)(loaded, (name: string) => (name === './dns-api' ? api : runtime));
  return { records, handler: loaded.exports.handler! };
}

/** The construct is renamed, and the deployment is rolled back: by the new resource's failure, or by a later one. */
async function rollBackRename(source: string) {
  const { records, handler } = load(source);
  succeeded(await new LocalResource(handler, { logicalResourceId: 'Old' }).create(WWW));
  const before = records.get('www');
  const renamed = new LocalResource(handler, { logicalResourceId: 'New' });
  const { status, reason } = await renamed.create(WWW);
  if (status === 'SUCCESS') await renamed.delete();
  return { reason, before, record: records.get('www') };
}

test('a construct rename that is rolled back keeps the record and its owner', async () => {
  const { reason, before, record } = await rollBackRename(PRINTED);

  expect(reason).toContain('The record www belongs to another owner.');
  expect(before?.comment).toMatch(/^[0-9a-f]{32}$/);
  expect(record).toEqual({ value: WWW.value, comment: before?.comment });
});

test('it deletes the record if apply overwrites the mark', async () => {
  expect(await rollBackRename(WITHOUT_REJECTION)).toMatchObject({ reason: undefined, record: undefined });
});

test('checkHandler accepts the handler, and reports the one that overwrites the mark', async () => {
  const options = { examples: [WWW, { name: 'api', value: '192.0.2.2' }] };

  expect((await checkHandler(load(PRINTED).handler, options)).passed).toContain('ownership');
  await expect(checkHandler(load(WITHOUT_REJECTION).handler, options)).rejects.toThrow('ownership');
});

test('a removed resource that is added back with RETAIN adopts its record, which a rollback then keeps', async () => {
  const { records, handler } = load(PRINTED);
  for (const value of ['192.0.2.1', '192.0.2.2']) {
    const record = new LocalResource(handler, { retain: true });
    succeeded(await record.create({ ...WWW, value }));
    await record.delete();
  }

  expect(records.get('www')?.value).toBe('192.0.2.2');
});
