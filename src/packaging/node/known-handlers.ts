/** Keeps what the loads of each provider's handler have found, for the provider's resources. */
import { IConstruct } from 'constructs';
import type { DefinedHandler, KnownHandlers, UnloadedHandler } from './findings';

const handlersByProvider = new WeakMap<IConstruct, KnownHandlers>();
const unloadedByProvider = new WeakMap<IConstruct, UnloadedHandler | undefined>();

/** @param handlers all handlers in the provider's bundle */
export function noteKnownHandlers(provider: IConstruct, handlers: KnownHandlers, unloaded?: UnloadedHandler): void {
  handlersByProvider.set(provider, handlers);
  unloadedByProvider.set(provider, unloaded);
}

export function findUnloadedHandler(provider: IConstruct): UnloadedHandler | undefined {
  return unloadedByProvider.get(provider);
}

/** Returns a list for each environment. It is empty if the provider's code was not loaded. */
export function findKnownHandlers(provider: IConstruct): KnownHandlers {
  return handlersByProvider.get(provider) ?? [[]];
}

/** If the export is a wrapper or `defineHandlers`, several handlers in the bundle may get a resource type's request. */
export function selectHandlers(handlers: readonly DefinedHandler[], resourceType: string): readonly DefinedHandler[] {
  const choices = [
    handlers.filter(({ isExported }) => isExported),
    handlers.filter((handler) => handler.resourceType === resourceType),
    handlers.filter(({ hasContract }) => !hasContract),
  ];
  return choices.find((candidates) => candidates.length > 0) ?? [];
}
