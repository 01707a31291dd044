import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const host = defineResource({
  resourceType: 'Custom::Host',
  properties: z.object({
    name: z.string().toLowerCase(),
    size: z.number(),
    flags: z.array(z.union([z.string(), z.boolean()])),
  }),
  replaceOn: ['name'],
  outputs: { id: 'string' },
});
