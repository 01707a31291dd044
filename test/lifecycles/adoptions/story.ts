/** Draws a handler whose IDs the service assigns, and what its users do to two stacks. */
import * as fc from 'fast-check';
import type { Variants } from '../../../local/cloudformation/protocol/variants';
import type { Shape } from '../scenarios/scenario';

/** What happens after the stack's custom resources have been deployed. A paused deployment has failed without rollback. */
const FATES = [
  'succeeds',
  'is rolled back',
  'pauses for cdk rollback',
  'pauses for a retry',
  'pauses to go back',
] as const;
export type Fate = (typeof FATES)[number];

const ADDITIONS = [
  'add',
  'adopt',
  "adopt a stranger's thing",
  "adopt another resource's thing",
  'adopt a missing ID',
  'adopt an empty ID',
] as const;
export type Addition = (typeof ADDITIONS)[number];

const CHANGES = [
  'resize',
  'resize badly',
  'replace',
  'declare another ID',
  'declare its own ID',
  'move to the other stack',
  'move within the stack',
  'move badly',
  'remove the call',
  'remove the call and replace',
  'remove',
] as const;
export type Change = (typeof CHANGES)[number];

export type Step = {
  /** Chooses among the stacks, resources or things. */
  readonly choice: number;
  readonly fate: Fate;
} & ({ readonly addition: Addition } | { readonly change: Change });

export interface Story {
  readonly shape: Partial<Shape>;
  readonly cold: 'environment' | undefined;
  readonly variants: Partial<Variants>;
  readonly steps: readonly Step[];
}

const common = {
  choice: fc.nat(11),
  fate: fc.oneof(fc.constant<Fate>('succeeds'), fc.constantFrom(...FATES)),
};
const anAddition = fc.record({
  ...common,
  addition: fc.oneof(fc.constantFrom<Addition>('add', 'adopt'), fc.constantFrom(...ADDITIONS)),
});
const aChange = fc.record({ ...common, change: fc.constantFrom(...CHANGES) });

const aShape = fc.record({
  form: fc.constantFrom('apply', 'create and update'),
  marks: fc.constantFrom(undefined, 'stored', 'tested with owns', 'tested before a change'),
  readsMark: fc.constantFrom(undefined, true),
  hasShortMark: fc.constantFrom(undefined, true),
  adopts: fc.constantFrom<Shape['adopts']>(false, 'any user with its mark'),
  polls: fc.constantFrom(false, false, true),
});

export const aStory: fc.Arbitrary<Story> = fc.record({
  // A handler that reports its mark must store it in every change.
  shape: aShape.map((shape) => (shape.marks ? shape : { ...shape, readsMark: undefined })),
  cold: fc.constantFrom(undefined, 'environment'),
  variants: fc.record({
    failedUpdateWithoutRollback: fc.constantFrom('reverted', 'kept'),
    retriedCreate: fc.constantFrom('create-first', 'delete-first'),
  }),
  steps: fc
    .tuple(
      anAddition,
      fc.array(fc.oneof(anAddition, { arbitrary: aChange, weight: 4 }), { minLength: 5, maxLength: 10 }),
    )
    .map(([first, others]) => [first, ...others]),
});
