import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const login = defineResource({
  resourceType: 'Custom::Login',
  properties: z.object({ name: z.string(), seed: z.string() }),
  outputs: { pin: 'string' },
  secretOutputs: ['pin'],
  replaceOn: ['seed'],
});
