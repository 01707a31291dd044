/** A random lifecycle of a named thing, before it is played. */
import * as fc from 'fast-check';
import { selectVariants, VARIANTS, type Variants } from '../../../local/cloudformation/protocol/variants';

/** The handler's code. ../../runtimes/python/handlers/named_lifecycles.py builds the same handler from it. */
export interface Design {
  /** A hand-written handler stores plain marks, and returns this as its ID. @default - it is a named handler */
  readonly handWrittenId?: 'name' | 'default';
  readonly replaceOn: readonly string[];
  /** A hand-written handler always has one. */
  readonly hasMark: boolean;
  /** Whether it creates a thing with a call that also accepts an existing one. Only without a mark. */
  readonly overwrites: boolean;
  readonly hasShortMark: boolean;
  /** Whether it creates a thing without a mark, and marks it in a second call. */
  readonly marksLater: boolean;
  readonly polls: boolean;
  /** Whether `poll` stores the mark instead of `apply`, if it polls. */
  readonly marksInPoll?: boolean;
  readonly deletesUnknown: boolean;
}

const FAULT_KINDS = [
  'throws',
  // The call has its effect, and then throws.
  'loses its reply',
  // Every later call throws, too.
  'outage',
  'kill',
  'kill after its effect',
  // Another owner takes the name just before the call.
  'race',
  // Another resource fails, so CloudFormation may stop waiting for the request.
  'cancel',
  // Another execution environment handles the same request before this call.
  'second delivery',
] as const;

export interface Fault {
  readonly kind: (typeof FAULT_KINDS)[number];
  /** The number of the call to the service, counted through the deployment, its rollback and its cleanup. */
  readonly at: number;
}

const MEDDLINGS = [
  'deleted by hand',
  'replaced by a stranger',
  'mark removed',
  'taken without a mark',
  'taken with a mark',
  'created by a rival',
  'deleted by a rival',
] as const;

/** Resources with the same handler, by how their address differs from the resource's. */
const RIVALS = ['logical ID', 'stack', 'Region'] as const;

/** What another actor does between two deployments. The first three kinds concern the current thing. */
export interface Meddling {
  readonly kind: (typeof MEDDLINGS)[number];
  readonly name: string;
  readonly rival: (typeof RIVALS)[number];
}

export interface Step {
  readonly meddling?: Meddling;
  /** Whether it starts before the service has caught up with the meddling, or with a failed deployment. */
  readonly isQuick?: true;
  /** @default - the resource is deployed */
  readonly removes?: 'resource' | 'stack';
  readonly name: string;
  /** It changes only while it is in `replaceOn`. */
  readonly zone: string;
  readonly size: string;
  readonly retains?: true;
  /** Whether the deployment adds `zone` to `replaceOn`, or removes it. */
  readonly editsReplaceOn?: true;
  readonly siblingFails?: true;
  readonly faults: readonly Fault[];
  /** When a cancelled request goes on. */
  readonly resumes: 'before the next request' | 'after the next request' | 'after the rollback';
  /** Whether polling times out. */
  readonly isNeverReady?: true;
  /** Whether `cdk rollback` follows a failure without rollback. */
  readonly isRolledBackLater?: true;
}

/** How the service behaves. Its delays are shorter than the 10 seconds that the runtime waits at least. */
export interface Traits {
  readonly foldsNames: boolean;
  /** How long `find` misses a new thing. */
  readonly lagMs: number;
  /** How long a deleted thing still shows, holds its name and accepts changes. */
  readonly deletionMs: number;
}

export interface Story extends Traits {
  readonly variants: Variants;
  readonly rollsBack: boolean;
  /** Whether each request reaches a new execution environment. */
  readonly isCold: boolean;
  /** The first code. After a hand-written one, each step tries to switch to a named handler. */
  readonly design: Design;
  /** Whether the hand-written handler has retained `ann` before it created `bob`. */
  readonly hasRetainedAnn: boolean;
  readonly steps: readonly Step[];
}

function rarely<T>(value: fc.Arbitrary<T>, oneIn: number): fc.Arbitrary<T | undefined> {
  return fc.oneof({ arbitrary: fc.constant(undefined), weight: oneIn - 1 }, { arbitrary: value, weight: 1 });
}

export const yesOneIn = (oneIn: number) => rarely(fc.constant(true), oneIn);
const trueOneIn = (oneIn: number) => yesOneIn(oneIn).map(Boolean);

const aName = fc.constantFrom('bob', 'bob', 'bob', 'ann', 'ann', 'Bob', 'bob.', 'Ann');

const aFault = fc.record({
  kind: fc.constantFrom(...FAULT_KINDS, 'cancel'),
  at: fc.constantFrom(1, 2, 2, 3, 3, 4, 4, 5, 6, 7, 9),
});

/** Without rollback, it takes several failures in a row to lose a thing, so they are more frequent. */
export const aStep = (rollsBack: boolean): fc.Arbitrary<Step> =>
  fc.record({
    meddling: rarely(
      fc.record({ kind: fc.constantFrom(...MEDDLINGS), name: aName, rival: fc.constantFrom(...RIVALS) }),
      4,
    ),
    isQuick: yesOneIn(2),
    removes: rarely(fc.constantFrom('resource', 'stack'), 6),
    name: aName,
    zone: fc.constantFrom('east', 'east', 'west'),
    size: fc.constantFrom('1', '2'),
    retains: yesOneIn(3),
    editsReplaceOn: yesOneIn(8),
    siblingFails: yesOneIn(rollsBack ? 5 : 2),
    faults: fc.oneof(fc.constant([]), fc.array(aFault, { maxLength: 2 })),
    resumes: fc.constantFrom('before the next request', 'after the next request', 'after the rollback'),
    isNeverReady: yesOneIn(8),
    isRolledBackLater: yesOneIn(4),
  });

export const aDesign = (hasMark: boolean): fc.Arbitrary<Design> =>
  fc.record({
    handWrittenId: rarely(fc.constantFrom('name', 'default'), 3),
    replaceOn: fc.constantFrom(['name'], ['name'], ['zone', 'name']),
    hasMark: fc.constant(hasMark),
    overwrites: hasMark ? fc.constant(false) : fc.boolean(),
    hasShortMark: fc.boolean(),
    marksLater: trueOneIn(3),
    polls: trueOneIn(3),
    deletesUnknown: hasMark ? trueOneIn(4) : fc.constant(false),
  });

const variantsWithoutRollback: fc.Arbitrary<Variants> = fc
  .record({
    failedUpdateWithoutRollback: fc.constantFrom('reverted', 'kept'),
    retriedCreate: fc.constantFrom('create-first', 'delete-first'),
  })
  .map(selectVariants);

export function aStory({ rollsBack, hasMark }: Pick<Story & Design, 'rollsBack' | 'hasMark'>): fc.Arbitrary<Story> {
  return fc.record({
    variants: rollsBack ? fc.constantFrom(...VARIANTS) : variantsWithoutRollback,
    rollsBack: fc.constant(rollsBack),
    foldsNames: trueOneIn(4).map((isExact) => !isExact),
    lagMs: fc.constantFrom(0, 0, 150, 7_000),
    deletionMs: fc.constantFrom(0, 0, 150, 7_000),
    isCold: fc.boolean(),
    design: aDesign(hasMark),
    hasRetainedAnn: fc.boolean(),
    steps: fc.array(aStep(rollsBack), { minLength: 1, maxLength: 8 }),
  });
}
