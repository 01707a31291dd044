import { change, has, make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** Every operation ends in a poll, which fails for a negative size. `create` adopts a volume that exists. */
export const handler = defineHandler({
  replaceOn: ['name'],
  create: async ({ properties, owner, checkpoint }) => {
    const id = `volume-${properties.name}`;
    if (!has(id)) await checkpoint(make(id, owner, Number(properties.size)), () => id);
    return { physicalResourceId: id, pending: 'creating' };
  },
  update: async ({ physicalResourceId, properties }) => {
    change(physicalResourceId, Number(properties.size));
    return { pending: 'resizing' };
  },
  read: async ({ physicalResourceId: id }) =>
    has(id) ? { properties: { name: id.replace('volume-', '') } } : undefined,
  delete: async ({ physicalResourceId }) => {
    remove(physicalResourceId);
    return { pending: 'deleting' };
  },
  poll: async ({ physicalResourceId: id, properties }) => {
    if (Number(properties.size) < 0) throw new Error('There is no capacity.');
    return has(id) ? { outputs: { id } } : {};
  },
});
