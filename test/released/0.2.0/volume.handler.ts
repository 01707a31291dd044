import { change, has, make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** Every operation ends in a poll. */
export const handler = defineHandler({
  create: async ({ properties, owner, defaultPhysicalResourceId: id }) => {
    make(id, owner, Number(properties.size));
    return { physicalResourceId: id, pending: 'creating' };
  },
  update: async ({ physicalResourceId, properties }) => {
    change(physicalResourceId, Number(properties.size));
    return { pending: 'resizing' };
  },
  delete: async ({ physicalResourceId }) => {
    remove(physicalResourceId);
    return { pending: 'deleting' };
  },
  poll: async ({ physicalResourceId: id }) => (has(id) ? { outputs: { id } } : {}),
});
