/** The real S3 client and clock, which the handlers use in Lambda. */
import { setTimeout } from 'node:timers/promises';
import { createClient } from './client';
import type { Deps } from './context';

export const realDeps: Deps = {
  connect: createClient,
  now: Date.now,
  sleep: async (ms, signal) => setTimeout(ms, undefined, { signal }),
};
