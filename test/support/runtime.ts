/** The runtime with a real PUT, a log that tests can read, and a process that never ends. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aContext } from './requests';
import type { HandlerDefinition, Methods } from '../../lambda/runtime/methods/definition';
import { LastUpdates } from '../../lambda/runtime/process/last-updates';
import type { RuntimeDependencies } from '../../lambda/runtime/request/dependencies';
import { invoke } from '../../lambda/runtime/request/invoke';
import { ResponseCache } from '../../lambda/runtime/request/response-cache';
import { put } from '../../lambda/shared/protocol/put';
import { RegisteredSecrets } from '../../lambda/shared/secrets';

export interface TestRuntime {
  /** The parsed log lines. */
  readonly log: readonly Record<string, unknown>[];
  /** The log as it was written. */
  readonly text: string;
  /** The results that were reported each time the process would have ended. */
  readonly ends: readonly object[];
  handle(event: unknown, context?: unknown): Promise<unknown>;
}

/** Methods that do nothing unless they are overridden. */
export function aHandler(overrides: Partial<HandlerDefinition['handlers']> = {}): Methods {
  return { create: () => undefined, update: () => undefined, delete: () => undefined, ...overrides };
}

export function aRuntime(
  handlers: Partial<HandlerDefinition['handlers']> = {},
  overrides: Partial<RuntimeDependencies> = {},
): TestRuntime {
  const lines: string[] = [];
  const ends: object[] = [];
  const definition = { handlers: aHandler(handlers) };
  const dependencies: RuntimeDependencies = {
    // Tests set short deadlines. On a busy machine, the PUT must not time out because of them.
    put: async (url, options) => put(url, { ...options, timeoutMs: 30_000 }),
    now: Date.now,
    // Pauses only matter to the real CloudFormation and S3.
    sleep: async () => new Promise((resolve) => void setImmediate(resolve)),
    write: (line) => void lines.push(line),
    endProcess: async (result) => void ends.push(result),
    findDefinition: () => definition,
    responseCache: new ResponseCache(),
    lastUpdates: new LastUpdates(mkdtempSync(join(tmpdir(), 'environment-'))),
    registeredSecrets: new RegisteredSecrets(),
    isInTest: false,
    isLocal: false,
    ...overrides,
  };
  let hasFinished = false;
  // A spread or a destructuring before the request would copy an empty log, in which no search for a secret can fail.
  const readLines = (): string[] => {
    if (!hasFinished && lines.length === 0) throw new Error('The log was read before any request has finished.');
    return lines;
  };
  return {
    handle: async (event, context = aContext()) => {
      try {
        return await invoke(event, context, dependencies);
      } finally {
        hasFinished = true;
      }
    },
    get log(): Record<string, unknown>[] {
      return readLines().map((line) => JSON.parse(line));
    },
    get text() {
      return readLines().join('\n');
    },
    ends,
  };
}
