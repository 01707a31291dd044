/**
 * Providers whose handler has `update: 'replace'` and no `read`.
 *
 * Such a handler has no method that returns the outputs of an existing thing. An Update that changes only
 * `PropertyTypes` or `OutputNames` would therefore erase the outputs, and its rollback could not restore them. So the
 * resources of these providers have neither property, as in all earlier versions.
 */
import { IConstruct } from 'constructs';
import { addWarning } from '../../../private/warnings';
import { DefinedHandler, losesOutputs } from '../findings';

const providers = new WeakSet<IConstruct>();

/** @param handlers those that the first load finds in the provider's bundle. Any more would update deployed resources */
export function noteHandlersWithoutRead(provider: IConstruct, handlers: readonly DefinedHandler[]): void {
  if (!handlers.some(losesOutputs)) return;
  providers.add(provider);

  // A contract converts the strings to the types of its schema.
  if (handlers.every(({ hasContract }) => hasContract)) return;
  addWarning(
    provider,
    'propertiesAreStrings',
    "The handler has update: 'replace' and no read, so it receives numbers and booleans as strings, and " +
      '"false" is truthy. Add read or a contract to receive them with their types. Adding read updates deployed ' +
      'resources, and erases each output that it does not return.',
  );
}

/** Whether an Update that changes none of the author's properties would erase a resource's outputs. */
export function losesOutputsInUpdate(provider: IConstruct): boolean {
  return providers.has(provider);
}
