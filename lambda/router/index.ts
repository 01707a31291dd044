/** The function that `AwsCall` and `DeployTask` share. It uses the AWS SDK that Lambda provides. */
import { setTimeout } from 'node:timers/promises';
import { createHandler } from './handler';

export const handler = createHandler({
  now: Date.now,
  sleep: async (ms, signal) => setTimeout(ms, undefined, { signal }),
});
