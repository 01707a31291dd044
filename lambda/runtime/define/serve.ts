/**
 * `serve` wraps a handler in a Lambda handler function, and connects the runtime to the process, the clock and the
 * network.
 */
import { INSPECT } from '../../shared/inspect';
import { maskInOutput } from '../../shared/masked-output';
import { checkNodeVersion } from '../../shared/node-version';
import { put } from '../../shared/protocol/put';
import { RegisteredSecrets } from '../../shared/secrets';
import { LastUpdates } from '../process/last-updates';
import type { RuntimeDependencies } from '../request/dependencies';
import { endProcess } from '../request/end-process';
import { invoke } from '../request/invoke';
import { ResponseCache } from '../request/response-cache';
import type { LambdaHandler } from '../types/requests';

/** By default, a stack trace has 10 frames. Those of a call to S3 all belong to the AWS SDK. */
const LOCAL_STACK_FRAMES = 30;

export function serve(lookUp: RuntimeDependencies['findDefinition']): LambdaHandler {
  checkNodeVersion();

  const isInTest = process.env.AWS_LAMBDA_RUNTIME_API === undefined;
  const isInLocalHost = process.env.CUSTOM_RESOURCE_KIT_PROJECT !== undefined;
  if (isInLocalHost) Error.stackTraceLimit = Math.max(Error.stackTraceLimit, LOCAL_STACK_FRAMES);

  // A test's fake timers replace the global one, and would make a request hang.
  const { setTimeout } = process.getBuiltinModule('node:timers');

  const dependencies: RuntimeDependencies = {
    put,
    findDefinition: lookUp,
    endProcess,
    responseCache: new ResponseCache(),
    lastUpdates: new LastUpdates(),
    registeredSecrets: new RegisteredSecrets(maskInOutput),
    isInTest,
    isLocal: isInTest || isInLocalHost,
    now: Date.now,
    sleep: async (ms) => new Promise((resolve) => void setTimeout(resolve, ms)),
    write: (line) => void process.stdout.write(`${line}\n`),
  };

  const handler: LambdaHandler = async (event, context) => invoke(event, context, dependencies);
  return Object.assign(handler, { [INSPECT]: { lookUp, serve } });
}
