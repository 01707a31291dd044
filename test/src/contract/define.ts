/** Builders of definitions, as a JavaScript file may write them: without the compiler's help. */
import * as z from 'zod';
import { AnyContract, defineResource } from '../../../src/contract';

const untyped: (definition: never) => AnyContract = defineResource;

/** A contract of `Custom::Thing` with these parts of its definition. */
export function define(overrides: object = {}): AnyContract {
  const definition: unknown = {
    resourceType: 'Custom::Thing',
    properties: z.object({ name: z.string(), count: z.int() }),
    ...overrides,
  };
  return untyped(definition as never);
}
