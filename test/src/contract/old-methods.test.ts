/** The members that a contract had in version 6b3743b. */
import * as z from 'zod';
import { defineResource } from '../../../src/contract';

const contract = defineResource({
  resourceType: 'Custom::User',
  properties: z.object({ name: z.string(), size: z.int().default(5), tls: z.boolean().optional() }),
  outputs: z.object({ port: z.number() }),
});

test('coerceProperties converts by the schema, and drops the reserved properties', () => {
  const sent = { ServiceToken: 'arn', ServiceTimeout: '60', name: '7', size: '7', tls: 'false' };

  expect(contract.coerceProperties(sent)).toStrictEqual({ name: '7', size: 7, tls: false });
});

test('coerceProperties converts by PropertyTypes if the schema is asynchronous', () => {
  const properties = z.object({ size: z.int() }).refine(async () => true);
  const sent = { size: '7', PropertyTypes: '{"size":0}' };

  expect(defineResource({ resourceType: 'Custom::User', properties }).coerceProperties(sent)).toStrictEqual({
    size: 7,
  });
});

test('validateProperties applies defaults, or returns the issues', async () => {
  const valid = await contract.validateProperties({ name: 'bob' });
  const invalid = await contract.validateProperties({ name: 'bob', size: '7' });

  expect(valid.valid && valid.value.size).toBe(5);
  expect(invalid).toMatchObject({ valid: false, issues: [{ path: 'size' }] });
});

test('validateOutputs reports missing and undeclared outputs', async () => {
  expect(await contract.validateOutputs({ port: 1 })).toEqual({ valid: true, value: { port: 1 } });
  expect(await contract.validateOutputs({ host: 'a' })).toMatchObject({
    valid: false,
    issues: [{ path: 'port' }, { path: 'host' }],
  });
});

test('propertiesSchema is the JSON Schema of the properties that the stack passes', () => {
  expect(contract.propertiesSchema).toMatchObject({ type: 'object', required: ['name'] });
});

test('a contract is still plain data', () => {
  const { properties, ...data } = contract;

  expect(Object.keys(data)).toEqual(['resourceType', 'outputs', 'replaceOn', 'secretOutputs']);
});
