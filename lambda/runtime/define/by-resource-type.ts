/** `defineHandlers` serves several resource types from one function. */
import type { DefinedHandler } from './define-handler';
import { rejectDefinition } from './definition-problems';
import { serve } from './serve';
import { rejectResourceType, type HandlerDefinition } from '../methods/definition';
import type { ContractHandler } from '../types/handlers';
import type { LambdaHandler } from '../types/requests';

/**
 * Combines several handlers into one Lambda handler function. Each request goes to the handler for its `ResourceType`.
 *
 * @param handlers results of `defineHandler` or `defineNamedHandler`, each with a contract for a different resource type
 * @throws if no handler is passed, a handler has no contract, or two handlers have the same resource type
 */
export function defineHandlers(...handlers: readonly ContractHandler[]): LambdaHandler {
  const definitions = new Map<string, HandlerDefinition>();
  for (const [index, { kind: definition }] of handlers.map((handler: DefinedHandler) => handler ?? {}).entries()) {
    const resourceType = definition?.contract?.resourceType;
    const prefix = `defineHandlers: Handler ${index + 1}`;
    if (!definition || !resourceType) {
      rejectDefinition(`${prefix} has no contract. Create it with defineHandler(contract, methods).`);
    }
    if (definitions.has(resourceType)) {
      rejectDefinition(`${prefix} is a second handler for ${resourceType}. Pass one handler for each resource type.`);
    }
    definitions.set(resourceType, definition);
  }

  const supported = [...definitions.keys()];
  if (supported.length === 0) rejectDefinition('defineHandlers: At least one handler is required.');

  const handler = serve((type) => definitions.get(type) ?? defineRejectingHandler(type, supported));
  // Synthesis reads this, as it reads the `kind` of a single handler (src/packaging/node/load-bundle.ts).
  return Object.assign(handler, { kinds: [...definitions.values()] });
}

/** Stands in for the handler of an unsupported resource type. Every method rejects the request. */
function defineRejectingHandler(resourceType: string, supported: readonly string[]): HandlerDefinition {
  const reject = (): never => rejectResourceType(resourceType, supported);
  return { handlers: { create: reject, update: reject, delete: reject } };
}
