/** Keeps what the loads of each provider's handler have found, for the provider's resources. */
import { IConstruct } from 'constructs';
import type { KnownHandlers } from './findings';

const handlersByProvider = new WeakMap<IConstruct, KnownHandlers>();

/** @param handlers all handlers in the provider's bundle */
export function noteKnownHandlers(provider: IConstruct, handlers: KnownHandlers): void {
  handlersByProvider.set(provider, handlers);
}

/** Returns a list for each environment. It is empty if the provider's code was not loaded. */
export function findKnownHandlers(provider: IConstruct): KnownHandlers {
  return handlersByProvider.get(provider) ?? [[]];
}
