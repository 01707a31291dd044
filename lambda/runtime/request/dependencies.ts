/** What ../define/serve.ts supplies to the rest of the runtime, and what a test replaces. */
import type { ResponseCache } from './response-cache';
import type { Put } from '../../shared/protocol/put';
import type { ReceivedRequest } from '../../shared/protocol/request';
import type { RegisteredSecrets } from '../../shared/secrets';
import type { HandlerDefinition } from '../methods/definition';
import type { LastUpdates } from '../process/last-updates';

/** What the runtime needs from its environment, and the state that it keeps between invocations. */
export interface RuntimeDependencies {
  readonly put: Put;
  readonly responseCache: ResponseCache;
  readonly lastUpdates: LastUpdates;
  readonly registeredSecrets: RegisteredSecrets;
  /** Whether this is a unit test, where no other process can receive the same request and the log may go unread. */
  readonly isInTest: boolean;
  /** Whether the handler runs locally, either in a unit test or in the Lambda host in local/. */
  readonly isLocal: boolean;
  /** Returns the methods and the contract for a resource type. */
  findDefinition(resourceType: string, request: ReceivedRequest): HandlerDefinition;
  now(): number;
  sleep(ms: number): Promise<void>;
  /** Writes one line to the log. */
  write(line: string): void;
  /**
   * Ends the process before the invocation returns.
   *
   * @param result what the invocation would have returned
   * @param allowExit restores `process.exit`
   */
  endProcess(result: object, lambdaContext: unknown, allowExit: () => void): Promise<void>;
}
