import { randomUUID } from 'node:crypto';
import { has, make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** The service assigns the ID. */
export const handler = defineHandler({
  neverShared: true,
  create({ owner }) {
    const physicalResourceId = `key-${randomUUID()}`;
    make(physicalResourceId, owner, 1);
    return { physicalResourceId };
  },
  update: 'replace',
  read: ({ physicalResourceId }) => (has(physicalResourceId) ? {} : undefined),
  delete: ({ physicalResourceId }) => remove(physicalResourceId),
});
