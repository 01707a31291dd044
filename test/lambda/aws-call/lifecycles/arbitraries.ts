/** Random apps, and random edits of them. */
import * as fc from 'fast-check';
import type { Lifecycle, Step } from './lifecycle';
import { BAD_SETTING, FAMILIES, findFamily, IDS, type Shape } from './shapes';
import { toRecord } from '../../../../lambda/shared/values';
import type { Exceptions } from '../../../support/tally';

const keysOf = <T extends object>(table: T) => fc.constantFrom(...(Object.keys(table) as (keyof T)[]));
export const sometimes = (percent: number) => fc.nat(99).map((number) => number >= 100 - percent);
export const names = fc.shuffledSubarray(['blue', 'green', 'blue2', 'red'], { minLength: 1, maxLength: 2 });
export const setting = fc.constantFrom('small', 'large', '10', '20');

const drawShapes = (families: fc.Arbitrary<Shape['family']>): fc.Arbitrary<Shape> =>
  fc
    .record({
      family: fc.oneof(families, fc.constantFrom('tenant' as const, 'secret' as const, 'item' as const)),
      calls: fc.constantFrom<Shape['calls'][]>('onCreate', 'onCreate', 'onUpdate', 'upsert', 'create and update'),
      id: fc.oneof({ arbitrary: keysOf(IDS), weight: 4 }, fc.constant('name' as const)),
      idOn: fc.constantFrom<Shape['idOn'][]>('onCreate', 'both', 'onUpdate'),
      deletesBy: fc.constantFrom<Shape['deletesBy'][]>('name', 'name', 'id', undefined),
      ignoresMissing: fc.boolean(),
      names,
      setting,
      sendsSetting: fc.boolean(),
    })
    .map(({ sendsSetting, ...shape }) => {
      const { isUpsert, isOpaque, fields } = findFamily(shape);
      const isReturned = { 'returned name': fields?.name, 'returned version': fields?.version };
      const id = shape.id in isReturned && !toRecord(isReturned)[shape.id] ? 'name' : shape.id;
      const isAddress = (id === 'name' || id === 'returned name') && shape.idOn !== 'onUpdate' && !isOpaque;
      return {
        ...shape,
        id,
        // People do send a rule's creation as `onUpdate`, although it fails for a rule that exists.
        calls: isUpsert || shape.family === 'rule' || shape.calls === 'onCreate' ? shape.calls : 'create and update',
        deletesBy: shape.deletesBy === 'id' && !isAddress ? 'name' : shape.deletesBy,
        settingOnDelete: sendsSetting ? shape.setting : undefined,
      };
    });

export const shapes = drawShapes(keysOf(FAMILIES));

/** Removes the mistakes that no declaration can make up for. */
export function correct(shape: Shape): Shape {
  const { isUpsert } = findFamily(shape);
  // A rule cannot be created twice, and the deletion of a record or a label needs its current value.
  const needsOnUpdate = shape.calls === 'onCreate' ? /record|label/.test(shape.family) : !isUpsert;
  return {
    ...shape,
    names: shape.names.slice(0, shape.family === 'tags' ? undefined : 1),
    calls: needsOnUpdate ? 'create and update' : shape.calls,
    deletesBy: shape.deletesBy ?? 'name',
    // An ignored error has no response to take the ID from.
    adopts: shape.adopts && !isUpsert && !shape.id.startsWith('returned'),
  };
}

/** The comparison with aws-cdk-lib's handler has the exceptions of these families. */
export const peerShapes = drawShapes(fc.constantFrom('secret', 'item', 'policy', 'user', 'tags', 'tenant', 'row'));

const steps: fc.Arbitrary<Step> = fc.record({
  edit: fc.oneof(
    { arbitrary: fc.record({ names }), weight: 4 },
    { arbitrary: fc.record({ setting }), weight: 4 },
    fc.record({ names, setting }),
    fc.record({ names, setting: fc.constant(BAD_SETTING) }, { requiredKeys: ['setting'] }),
    fc.record({ option: fc.boolean() }),
    fc.record({ version: fc.integer({ min: 2, max: 3 }) }),
  ),
  siblingFails: sometimes(25),
});

/** A list is a list only for tags, and a setting that the service rejects is never deployed. */
export function fit(lifecycle: Lifecycle, exceptions: Exceptions<string>): Lifecycle {
  const { first } = lifecycle;
  const trim = <T extends Partial<Shape>>(shape: T): T =>
    first.family === 'tags' || !shape.names ? shape : { ...shape, names: shape.names.slice(0, 1) };
  const isSent = ({ edit }: Step): boolean =>
    edit.setting !== BAD_SETTING ||
    !exceptions.applyIf('bad-setting-unsent', first.calls === 'onCreate' && !('names' in edit));
  return {
    ...lifecycle,
    first: trim(first),
    steps: lifecycle.steps.filter(isSent).map((step) => ({ ...step, edit: trim(step.edit) })),
  };
}

export const drawLifecycles = (first: fc.Arbitrary<Shape>): fc.Arbitrary<Lifecycle> =>
  fc.record({
    first,
    steps: fc.array(steps, { minLength: 2, maxLength: 5 }),
    migratesAt: fc.constantFrom(undefined, undefined, undefined, 0, 1),
    access: fc.constantFrom<Lifecycle['access'][]>('granted', 'granted', 'granted', 'denied', 'unreachable'),
    isCold: fc.boolean(),
    isStale: fc.boolean(),
  });
