/** A thing with a service-assigned ID, which is deleted outside CloudFormation as soon as it is created. */
import { defineHandler } from '../../../../lambda/runtime';

export const handler = defineHandler({
  create: () => ({ physicalResourceId: 'db-1' }),
  update: () => {
    throw new Error('not found');
  },
  read: () => undefined,
  delete: () => {},
});
