import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const etcdKey = defineResource({
  resourceType: 'Custom::EtcdKey',
  properties: z.object({ key: z.string().min(1), value: z.string() }),
  replaceOn: ['key'],
});
