import * as z from 'zod';
import { define } from './define';
import { defineResource } from '../../../src/contract';

test('a contract is what was declared', () => {
  const properties = z.object({ name: z.string() });

  const contract = defineResource({
    resourceType: 'Custom::DatabaseUser',
    properties,
    outputs: { arn: 'string', hosts: 'string[]?' },
    replaceOn: ['name'],
    secretOutputs: ['arn'],
  });

  expect(contract).toStrictEqual({
    resourceType: 'Custom::DatabaseUser',
    properties,
    outputs: { arn: 'string', hosts: 'string[]?' },
    replaceOn: ['name'],
    secretOutputs: ['arn'],
  });
});

test('outputs that a schema declares become a table of names and types', () => {
  const outputs = z.object({
    host: z.string(),
    port: z.int(),
    tls: z.boolean().optional(),
    grants: z.array(z.string()),
  });

  const contract = defineResource({ resourceType: 'Custom::Thing', properties: z.object({}), outputs });

  const host: 'string' = contract.outputs.host;
  expect(host).toBe('string');
  expect(contract.outputs).toEqual({ host: 'string', port: 'number', tls: 'boolean?', grants: 'string[]' });
});

test('a resource need not have outputs or properties', () => {
  expect(
    defineResource({ resourceType: 'AWS::CloudFormation::CustomResource', properties: z.object({}) }),
  ).toMatchObject({ outputs: {}, replaceOn: [], secretOutputs: [] });
});

describe('a definition is refused', () => {
  test.each([
    ['Custom::'],
    ['Thing'],
    ['custom::Thing'],
    ['Custom::A B'],
    [`Custom::${'x'.repeat(53)}`],
    ['AWS::S3::Bucket'],
    [undefined],
  ])('when the resource type is %j', (resourceType) => {
    expect(() => define({ resourceType })).toThrow(
      new Error(
        `resourceType: expected "Custom::" and 1 to 52 letters, digits, "_", "@" or "-", got ${JSON.stringify(resourceType)}`,
      ),
    );
  });

  test.each<[string, object, string]>([
    [
      'properties are no schema',
      { properties: { name: 'string' } },
      'Custom::Thing: properties must be a schema of a library that implements Standard Schema (https://standardschema.dev), such as z.object({ … }) of zod 3.24 or later',
    ],
    ['a list is a text', { replaceOn: 'name' }, 'Custom::Thing: replaceOn must be a list of names, got "name"'],
    [
      'an output has another type',
      { outputs: { size: 'int' } },
      'output "size": expected string, number, boolean, string[], or one of these with "?", got "int"',
    ],
    [
      'outputs are a schema that does not tell them',
      { outputs: { '~standard': { validate: () => ({}) } } },
      "outputs: expected names and types, got a schema that does not tell them; write { host: 'string', port: 'number' }",
    ],
    [
      "an output is a construct's member",
      { outputs: { ref: 'string' } },
      'Custom::Thing: the output "ref" has the name of a construct\'s member; rename it',
    ],
    [
      'secretOutputs names no output',
      { outputs: { a: 'string' }, secretOutputs: ['b'] },
      'Custom::Thing: secretOutputs names "b", which is not an output',
    ],
  ])('when %s', (_name, definition, message) => {
    expect(() => define(definition)).toThrow(expect.objectContaining({ message }));
  });
});
