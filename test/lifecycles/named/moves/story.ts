/** A random lifecycle of two stacks with one resource each, which move and adopt things. */
import * as fc from 'fast-check';
import { VARIANTS } from '../../../../local/cloudformation/protocol/variants';
import { aDesign, aStep, yesOneIn, type Step, type Story, type Traits } from '../story';

export const STACKS = ['Demo', 'Other'] as const;

/** What a step does with the calls of `Things`. */
const EDITS = [
  // `movedFrom` names the other stack's resource, or the last one that it had.
  'moves here',
  // The resource gets a new logical ID, and `movedFrom` names the old one.
  'moves within',
  'adopts',
  'forgets its lines',
  'removes its lines',
] as const;

export interface MoveStep extends Step {
  readonly stack: (typeof STACKS)[number];
  readonly edit: (typeof EDITS)[number];
  /** Whether `name` counts. Otherwise, the step has the name of the thing that it moves, adopts or holds. */
  readonly renames?: true;
}

export interface MoveStory extends Traits, Pick<Story, 'variants' | 'isCold' | 'design'> {
  readonly steps: readonly MoveStep[];
}

const aMoveStep: fc.Arbitrary<MoveStep> = fc
  .tuple(
    aStep(true),
    fc.record({
      stack: fc.constantFrom(...STACKS),
      edit: fc.constantFrom(...EDITS, 'moves here', 'forgets its lines'),
      renames: yesOneIn(4),
    }),
  )
  .map(([step, move]) => ({ ...step, ...move, zone: 'east' }));

export const aMoveStory: fc.Arbitrary<MoveStory> = fc.record({
  variants: fc.constantFrom(...VARIANTS),
  foldsNames: fc.boolean(),
  lagMs: fc.constantFrom(0, 0, 150, 7_000),
  deletionMs: fc.constantFrom(0, 0, 150, 7_000),
  isCold: fc.boolean(),
  design: fc
    .tuple(fc.oneof(aDesign(true), aDesign(true), aDesign(false)), fc.boolean())
    .map(([design, marksInPoll]) => ({ ...design, marksInPoll, handWrittenId: undefined, overwrites: false })),
  steps: fc.array(aMoveStep, { minLength: 3, maxLength: 8 }),
});
