/** The function behind `AwsCall`: sends the calls in the properties, with the SDK that Lambda provides. */
import { setTimeout } from 'node:timers/promises';
import { createHandler } from './handler';

export const handler = createHandler({
  now: Date.now,
  sleep: async (ms, signal) => setTimeout(ms, undefined, { signal }),
});
