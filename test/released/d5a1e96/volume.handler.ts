import { randomUUID } from 'node:crypto';
import { change, make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** No `read`, so this version sent strings. The same values with their types must not replace the thing. */
export const handler = defineHandler({
  replaceOn: ['encrypted', 'size'],
  create: async ({ properties, owner }) => {
    const id = `volume-${randomUUID()}`;
    make(id, owner, Number(properties.size));
    return { physicalResourceId: id, outputs: { id } };
  },
  update: async ({ physicalResourceId: id, properties }) => {
    change(id, Number(properties.size));
    return { outputs: { id } };
  },
  delete: async ({ physicalResourceId }) => remove(physicalResourceId),
});
