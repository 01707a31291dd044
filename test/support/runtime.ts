/** The runtime with the real PUT, whose log can be read and whose process does not end. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aContext } from './requests';
import { invoke } from '../../lambda/runtime/invoke';
import { PastAnswers } from '../../lambda/runtime/protocol/past-answers';
import type { RuntimeDependencies } from '../../lambda/runtime/service';
import { LastUpdates } from '../../lambda/runtime/update/last-updates';
import type { HandlerDefinition, Methods } from '../../lambda/runtime/work/kind';
import { put } from '../../lambda/shared/protocol/put';

export interface TestRuntime {
  /** Lines of the log, parsed. */
  readonly log: readonly Record<string, unknown>[];
  /** The log as it was written. */
  readonly text: string;
  /** What was told whenever the process would have ended. */
  readonly ends: readonly object[];
  handle(event: unknown, context?: unknown): Promise<unknown>;
}

/** Methods that do nothing, with some replaced. */
export function aHandler(overrides: Partial<HandlerDefinition['handlers']> = {}): Methods {
  return { create: () => undefined, update: () => undefined, delete: () => undefined, ...overrides };
}

export function aRuntime(
  handlers: Partial<HandlerDefinition['handlers']> = {},
  overrides: Partial<RuntimeDependencies> = {},
): TestRuntime {
  const lines: string[] = [];
  const ends: object[] = [];
  const kind = { handlers: aHandler(handlers) };
  const service: RuntimeDependencies = {
    put,
    now: Date.now,
    // Pauses are for CloudFormation and S3: nobody here needs one.
    sleep: async () => new Promise((resolve) => void setImmediate(resolve)),
    write: (line) => void lines.push(line),
    endProcess: async (result) => void ends.push(result),
    kindOf: () => kind,
    pastAnswers: new PastAnswers(),
    lastUpdates: new LastUpdates(mkdtempSync(join(tmpdir(), 'environment-'))),
    isInTest: false,
    isLocal: false,
    ...overrides,
  };
  return {
    handle: async (event, context = aContext()) => invoke(event, context, service),
    get log(): Record<string, unknown>[] {
      return lines.map((line) => JSON.parse(line));
    },
    get text() {
      return lines.join('\n');
    },
    ends,
  };
}
