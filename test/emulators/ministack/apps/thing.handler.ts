/**
 * Manages things that exist only in the responses. Each response identifies the function and the call that produced it.
 */
import { randomUUID } from 'node:crypto';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler({
  replaceOn: ['name'],
  create: ({ properties }) => {
    if (properties.mode === 'throw') throw new Error('requested failure');
    if (properties.mode === 'exit') process.exit(3);
    return { physicalResourceId: String(properties.name), ...toResult(properties.size) };
  },
  // There is nothing to find, because a thing exists only in its response.
  read: () => undefined,
  update: ({ properties }) => toResult(properties.size),
  delete: ({ physicalResourceId, log }) => log.info('deleted', { physicalResourceId }),
});

function toResult(size: unknown) {
  return { outputs: { size, call: randomUUID(), by: process.env.AWS_LAMBDA_FUNCTION_NAME } };
}
