import { randomUUID } from 'node:crypto';
import { make, remove } from '../service';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

/** `apply` recreates the thing, so any Update that an upgrade sent would lose its data. */
export const handler = defineHandler({
  apply: async ({ properties, owner, mask, retryWhileDenied }) => {
    const value = randomUUID();
    mask(value);
    await retryWhileDenied(async () => make('token', owner, Number(properties.size)));
    return { physicalResourceId: 'token', outputs: { value } };
  },
  delete: async ({ physicalResourceId }) => remove(physicalResourceId),
});
