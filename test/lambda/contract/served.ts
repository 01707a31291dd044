/** Runs handlers that have a contract, with a readable log and a real HTTP server that stands in for S3. */
import type { LambdaHandler } from '../../../lambda/runtime';
import type { DefinedHandler } from '../../../lambda/runtime/define/define-handler';
import { aRuntime, type TestRuntime } from '../../support/runtime';

/** The runtime for a handler that `defineHandler` returned. */
export function served(handler: LambdaHandler): TestRuntime {
  const { kind }: DefinedHandler = handler;
  if (kind === undefined) throw new Error('The handler was not created by defineHandler.');
  return aRuntime({}, { findDefinition: () => kind });
}
