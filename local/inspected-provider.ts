/**
 * CloudFormation's side of `--inspect`. One port serves one process, so custom resources get their requests one at a
 * time. A request's time starts with its turn, and is as long as CloudFormation allows.
 */
import { setImmediate as turn } from 'node:timers/promises';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../src/wire';
import { DEPLOY_TASK_TYPE, STOP_RESERVE_SECONDS } from '../src/wire/deploy-task';
import { isCustomResource } from './cloudformation/events/stack-event';
import { CREATION_CANCELLED, UPDATE_CANCELLED } from './cloudformation/protocol/messages';
import { Registry } from './cloudformation/resources/registry';
import { Outcome, rejectOperation, ResourceRequest } from './cloudformation/resources/resource-provider';
import { Inspector } from './lambda/inspect/inspector';

export function withInspectedProviders(registry: Registry, inspector: Inspector): Registry {
  let last: Promise<unknown> = Promise.resolve();
  const takeTurn = async <T extends ResourceRequest>(request: T, send: (request: T) => Promise<Outcome>) => {
    const outcome = last.then(async () => {
      if (request.cancelled?.aborted === true) {
        return rejectOperation('oldProperties' in request ? UPDATE_CANCELLED : CREATION_CANCELLED);
      }

      // A request that has been sent is not cancelled, or Ctrl+C at a breakpoint would orphan the thing of a Create.
      const properties = extendTimeouts(request.type, request.properties);
      return send({ ...request, properties, cancelled: undefined }).finally(async () => inspector.waitWhileHeld());
    });

    // The stack needs a turn of the event loop to cancel the next request after a failure.
    last = Promise.allSettled([outcome]).then(async () => turn());
    return outcome;
  };

  return (type) => {
    const real = registry(type);
    if (!isCustomResource(type)) return real;

    return {
      updatesBackFromReplacement: real.updatesBackFromReplacement,
      create: async (request) => takeTurn(request, async (sent) => real.create(sent)),
      update: async (request) =>
        takeTurn(request, async (sent) =>
          real.update({ ...sent, oldProperties: extendTimeouts(type, sent.oldProperties) }),
        ),
      delete: async (request) => takeTurn(request, async (sent) => real.delete(sent)),
      missingAttribute: (...read) => real.missingAttribute(...read),
    };
  };
}

/** The runtime computes its deadline from these properties, so a longer wait for the response would not be enough. */
export function extendTimeouts<T>(
  type: unknown,
  properties: Readonly<Record<string, T>>,
): Readonly<Record<string, T | string>> {
  const timeoutSeconds = String(MAX_SERVICE_TIMEOUT_SECONDS - STOP_RESERVE_SECONDS);
  return {
    ...properties,
    ...('ServiceTimeout' in properties && { ServiceTimeout: String(MAX_SERVICE_TIMEOUT_SECONDS) }),
    ...(type === DEPLOY_TASK_TYPE && { timeoutSeconds }),
  };
}
