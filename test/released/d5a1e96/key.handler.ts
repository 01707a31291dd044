import { randomUUID } from 'node:crypto';
import { has, make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** The service gives the id, and every change makes another key. */
export const handler = defineHandler({
  create: async ({ properties, owner }) => {
    const physicalResourceId = `key-${randomUUID()}`;
    make(physicalResourceId, owner, Number(properties.size));
    return { physicalResourceId };
  },
  update: 'replace',
  delete: async ({ physicalResourceId }) => remove(physicalResourceId),
  read: async ({ physicalResourceId }) => (has(physicalResourceId) ? {} : undefined),
});
