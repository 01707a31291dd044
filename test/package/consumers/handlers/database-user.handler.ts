/**
 * The handler for every app's users. It is prebuilt with the runtime, because apps in other languages have no bundler.
 */
import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const properties = z.object({
  name: z.string(),
  connections: z.int(),
  schemas: z.array(z.string()),
  options: z.object({ tls: z.boolean() }),
});

const databaseUser = defineResource({
  resourceType: 'Custom::DatabaseUser',
  properties,
  outputs: {
    arn: 'string',
    connections: 'number',
    grants: 'string[]',
    'endpoint.host': 'string',
    'endpoint.tls': 'boolean',
  },
  replaceOn: ['name'],
});

function toOutputs({ name, connections, schemas, options }: z.output<typeof properties>) {
  return {
    arn: `arn:example:database:::user/${name}`,
    connections,
    grants: schemas.map((schema) => `${schema}.${name}`),
    'endpoint.host': `${name}.db.example.com`,
    'endpoint.tls': options.tls,
  };
}

export const handler = defineHandler(databaseUser, {
  create: async (user) => ({ physicalResourceId: user.properties.name, outputs: toOutputs(user.properties) }),
  update: async (user) => ({ outputs: toOutputs(user.properties) }),
  read: async () => undefined, // The users are fictitious.
  delete: async () => {},
});
