/** The timer of wait.ts. A fuzzer replaces this module. */

/** It is taken as the module loads, so that a test's fake timers cannot make a request hang. */
const { setTimeout } = process.getBuiltinModule('node:timers');

export async function pause(ms: number): Promise<void> {
  await new Promise((resolve) => void setTimeout(resolve, ms));
}
