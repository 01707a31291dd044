import { has, make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** It has no ownership mark, so only the guard keeps a rename from deleting its thing. */
export const handler = defineHandler({
  replaceOn: ['name'],
  apply({ properties: { name } }) {
    if (!has(String(name))) make(String(name), '', 1);
    return { physicalResourceId: String(name) };
  },
  read: ({ physicalResourceId }) => (has(physicalResourceId) ? {} : undefined),
  delete: ({ physicalResourceId }) => remove(physicalResourceId),
});
