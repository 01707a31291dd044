/** Builds definitions as JavaScript may pass them, unchecked by the compiler. */
import * as z from 'zod';
import { AnyContract, defineResource } from '../../../src/contract';

const untyped: (definition: never) => AnyContract = defineResource;

/** A contract for `Custom::Thing`, with these overrides. */
export function define(overrides: object = {}): AnyContract {
  const definition: unknown = {
    resourceType: 'Custom::Thing',
    properties: z.object({ name: z.string(), count: z.int() }),
    ...overrides,
  };
  return untyped(definition as never);
}
