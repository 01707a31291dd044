import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler({
  create: async ({ properties }) => ({ outputs: { text: `Hello ${properties.name}` } }),
  update: async ({ properties }) => ({ outputs: { text: `Hello ${properties.name}` } }),
  delete: async () => {},
});
