import type { StackQuery } from '../../../lambda/shared/stack-phase';

const ignore = (): void => undefined;

/** A query about the stack `Demo`. Its pauses take no real time. */
export function aStackQuery(overrides: Partial<StackQuery> = {}): StackQuery {
  let sleptMs = 0;
  return {
    stackId: 'Demo',
    requestType: 'Update',
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
    signal: new AbortController().signal,
    deadline: new Date(Date.now() + 900_000),
    now: () => Date.now() + sleptMs,
    sleep: async (ms) => void (sleptMs += ms),
    ...overrides,
  };
}
