/**
 * The Lambda function around a handler: `serve` connects the runtime with the process, the clock and the
 * network.
 */
import { invoke } from './invoke';
import { endProcess } from './process/crash';
import type { LambdaHandler } from './types';
import { refuseOldNode } from '../shared/refuse-old-node';
import { PastAnswers } from './protocol/past-answers';
import { LastUpdates } from './update/last-updates';
import type { HandlerDefinition } from './work/kind';
import { put, type Put } from '../shared/protocol/put';

/** What the runtime needs from outside, and what it keeps from one invocation to the next. */
export interface RuntimeDependencies {
  readonly put: Put;
  readonly pastAnswers: PastAnswers;
  readonly lastUpdates: LastUpdates;
  /** Whether no other process can get the same request, and nobody may read the log, as in a unit test. */
  readonly isInTest: boolean;
  /** Whether the handler runs on a laptop: in a unit test, or in the Lambda host of local/. */
  readonly isLocal: boolean;
  /** The methods and the contract for a resource type. */
  kindOf(resourceType: string): HandlerDefinition;
  now(): number;
  sleep(ms: number): Promise<void>;
  /** Writes one line to the log. */
  write(line: string): void;
  /** Ends the process before the invocation returns. @param result what the invocation would have returned */
  endProcess(result: object, lambdaContext: unknown): Promise<void>;
}

export function serve(kindOf: RuntimeDependencies['kindOf']): LambdaHandler {
  refuseOldNode();
  const isInTest = process.env.AWS_LAMBDA_RUNTIME_API === undefined;
  const service: RuntimeDependencies = {
    put,
    kindOf,
    endProcess,
    pastAnswers: new PastAnswers(),
    lastUpdates: new LastUpdates(),
    isInTest,
    isLocal: isInTest || process.env.CUSTOM_RESOURCE_KIT_PROJECT !== undefined,
    now: Date.now,
    sleep: async (ms) => new Promise((resolve) => void setTimeout(resolve, ms)),
    write: (line) => void process.stdout.write(`${line}\n`),
  };
  return async (event, context) => invoke(event, context, service);
}
