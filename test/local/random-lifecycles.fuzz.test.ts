/**
 * Random lifecycles with random faults, checked against a simple model: a stack matches its latest template or, after a
 * failure, its previous state.
 *
 * The provider is short and correct, so any failure is a bug in the simulated CloudFormation.
 */
import * as fc from 'fast-check';
import { aThing, ScriptedCloud } from './support/scripted-cloud';
import { CustomResourceRequest } from '../../local/cloudformation/protocol/request';
import { VARIANTS } from '../../local/cloudformation/protocol/variants';
import { parsePlaceholderId } from '../../src/wire';
import { RUNS, SEED } from '../support/fuzz';
import { Exceptions, Tally } from '../support/tally';

/** In how many of 1,000 lifecycles each exception may apply. */
const CEILINGS = {
  // The fault also strikes the Update of the rollback. The rollback must then succeed when it is continued.
  'stuck-during-fault': 86,
};

/** The same, of the lifecycles without rollback. */
const ATTEMPT_CEILINGS = {
  // Not played. docs/internals/rare-losses.md: after the retry of an interrupted Create, its Delete may delete the retry's thing.
  'silent-attempt': 500,
};

const tally = new Tally('lifecycles of the simulator', CEILINGS);

/** The number of lifecycles for each variant. */
const LIFECYCLES = Math.ceil((RUNS * 0.08) / VARIANTS.length);
const NAMES = ['First', 'Second', 'Third'] as const;
type Name = (typeof NAMES)[number];

/** The desired state of one thing. Its key identifies it, and its size can change in place. */
interface Wish {
  readonly key: string;
  readonly size: string;
  readonly after?: Name;
}

type Fault =
  | { readonly kind: 'none' }
  | { readonly kind: 'fails' | 'is silent'; readonly name: Name }
  | { readonly kind: 'sibling fails' };

type Step =
  | { readonly kind: 'deploy'; readonly wishes: Readonly<Partial<Record<Name, Wish>>>; readonly fault: Fault }
  | { readonly kind: 'destroy'; readonly stubborn?: Name };

/** Sizes by physical ID. */
type World = Map<string, string>;

const NOTHING_CREATED = 'nothing-created';

/** Applies the request. On a fault, it either fails or creates the thing without responding. */
function provide(world: World, request: CustomResourceRequest, fault: Fault) {
  const {
    LogicalResourceId: name,
    ResourceProperties: { Key: key, Size: size },
  } = request;
  const id = `${name}-${String(key)}`;
  const given = 'PhysicalResourceId' in request ? request.PhysicalResourceId : undefined;
  if (request.RequestType === 'Delete') {
    world.delete(
      given !== undefined && parsePlaceholderId(given, request.StackId, name) !== undefined ? id : (given ?? ''),
    );
    return { PhysicalResourceId: given };
  }
  const struck = (fault.kind === 'fails' || fault.kind === 'is silent') && fault.name === name;
  if (struck && fault.kind === 'fails') {
    return { Status: 'FAILED', Reason: 'ordered', PhysicalResourceId: given ?? NOTHING_CREATED };
  }
  if (struck && request.RequestType === 'Create') {
    world.set(id, String(size));
    return undefined;
  }
  world.set(id, String(size));
  // This may roll back a replacement whose response CloudFormation never received. The Update then carries the old ID,
  // and only the provider knows about the new thing.
  const abandoned =
    request.RequestType === 'Update' && given === id ? `${name}-${String(request.OldResourceProperties.Key)}` : id;
  if (abandoned !== id) world.delete(abandoned);
  return { PhysicalResourceId: id };
}

function template(wishes: Readonly<Partial<Record<Name, Wish>>>, version: number): unknown {
  const things = NAMES.flatMap((name) => {
    const wish = wishes[name];
    if (wish === undefined) return [];
    const dependsOn = NAMES.slice(0, NAMES.indexOf(name)).filter(
      (other) => other === wish.after && wishes[other] !== undefined,
    );
    return [[name, aThing({ Key: wish.key, Size: wish.size }, { DependsOn: dependsOn })]];
  });
  return {
    Resources: {
      ...Object.fromEntries(things),
      Sibling: { Type: 'AWS::SSM::Parameter', Properties: { Value: String(version) } },
    },
  };
}

function expected(wishes: Readonly<Partial<Record<Name, Wish>>>): World {
  return new Map(
    NAMES.flatMap((name): [string, string][] => {
      const wish = wishes[name];
      return wish === undefined ? [] : [[`${name}-${wish.key}`, wish.size]];
    }),
  );
}

const aWish: fc.Arbitrary<Wish> = fc.record({
  key: fc.constantFrom('a', 'b'),
  size: fc.constantFrom('1', '2', '3'),
  after: fc.option(fc.constantFrom(...NAMES), { nil: undefined }),
});
const aFault: fc.Arbitrary<Fault> = fc.oneof(
  fc.constant<Fault>({ kind: 'none' }),
  fc.record({ kind: fc.constantFrom('fails' as const, 'is silent' as const), name: fc.constantFrom(...NAMES) }),
  fc.constant<Fault>({ kind: 'sibling fails' }),
);
const aDeployment: fc.Arbitrary<Step> = fc.record({
  kind: fc.constant('deploy' as const),
  wishes: fc.record({ First: aWish, Second: aWish, Third: aWish }, { requiredKeys: [] }),
  fault: aFault,
});
const aDestruction: fc.Arbitrary<Step> = fc.record({
  kind: fc.constant('destroy' as const),
  stubborn: fc.option(fc.constantFrom(...NAMES), { nil: undefined }),
});
const aStep = fc.oneof({ weight: 4, arbitrary: aDeployment }, { weight: 1, arbitrary: aDestruction });

test.each(VARIANTS)('under %j, the things match the latest successful template', async (variants) => {
  await fc.assert(
    fc.asyncProperty(fc.array(aStep, { minLength: 1, maxLength: 6 }), async (steps) => {
      const world: World = new Map();
      let before: World = new Map();
      let fault: Fault = { kind: 'none' };
      const cloud = new ScriptedCloud((request) => provide(world, request, fault), {
        ...variants,
        // The script responds at once or never, so there is no reason to wait.
        longestWaitSeconds: 0.001,
        failures: ({ logicalId, phase }) =>
          logicalId === 'Sibling' && phase === 'forward' && fault.kind === 'sibling fails' ? 'ordered' : undefined,
      });
      const exceptions = new Exceptions<keyof typeof CEILINGS>();
      let version = 0;
      for (const step of steps) {
        if (step.kind === 'destroy') {
          cloud.script = (request) =>
            request.LogicalResourceId === step.stubborn && request.RequestType === 'Delete'
              ? { Status: 'FAILED', Reason: 'ordered', PhysicalResourceId: 'x' }
              : provide(world, request, { kind: 'none' });
          await cloud.destroy();
          cloud.script = (request) => provide(world, request, fault);
          fault = { kind: 'none' };
          await cloud.destroy();
          before = new Map();
        } else {
          fault = step.fault;
          version += 1;
          const result = await cloud.deploy(template(step.wishes, version));
          if (!result.failed) before = expected(step.wishes);
          if (result.status === 'ROLLBACK_COMPLETE') before = new Map();
          if (result.status === 'UPDATE_ROLLBACK_FAILED') {
            expect(fault.kind).toBe('fails');
            exceptions.add('stuck-during-fault');
            fault = { kind: 'none' };
            expect((await cloud.continueUpdateRollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');
          }
        }
        expect(new Map([...world].sort())).toEqual(new Map([...before].sort()));
        if (step.kind === 'deploy') {
          const held = Object.values(cloud.describe().resources)
            .filter(({ type }) => type === 'Custom::Thing')
            .map(({ physicalId }) => physicalId);
          expect(held.sort()).toEqual([...before.keys()].sort());
        }
      }
      tally.add(exceptions);
    }),
    { numRuns: LIFECYCLES, seed: SEED + VARIANTS.indexOf(variants), unbiased: true },
  );
});

test('in those lifecycles, no exception passes its ceiling', () => tally.check());

test('after any attempts without rollback, a stable stack has what it declares and nothing else', async () => {
  const anAttempt = fc.record({
    wishes: fc.record({ First: aWish, Second: aWish, Third: aWish }, { requiredKeys: [] }),
    fault: aFault,
    next: fc.constantFrom('deploy', 'deploy', 'rollback', 'destroy'),
  });
  const variants = fc.record({
    rollbackPhysicalId: fc.constantFrom('none', 'new'),
    retriedCreate: fc.constantFrom('create-first', 'delete-first'),
    failedUpdateWithoutRollback: fc.constantFrom('reverted', 'kept'),
  });
  const someAttempts = fc.array(anAttempt, { maxLength: 8 });
  const attemptTally = new Tally('lifecycles of the simulator without rollback', ATTEMPT_CEILINGS);
  await fc.assert(
    fc.asyncProperty(variants, someAttempts, async (chosen, attempts) => {
      const world: World = new Map();
      let stable: World = new Map();
      let fault: Fault = { kind: 'none' };
      const cloud = new ScriptedCloud((request) => provide(world, request, fault), {
        ...chosen,
        failures: ({ logicalId }) => (logicalId === 'Sibling' && fault.kind === 'sibling fails' ? 'no' : undefined),
      });
      cloud.rollsBack = false;
      const exceptions = new Exceptions<keyof typeof ATTEMPT_CEILINGS>();
      for (const [version, attempt] of attempts.entries()) {
        if (!exceptions.applyIf('silent-attempt', attempt.fault.kind === 'is silent')) fault = attempt.fault;
        const { failed } = await cloud.deploy(template(attempt.wishes, version));
        fault = { kind: 'none' };
        cloud.reload();
        if (!failed) stable = expected(attempt.wishes);
        if (attempt.next === 'destroy') {
          await cloud.destroy();
          stable = new Map();
        } else if (failed && attempt.next === 'rollback') {
          await cloud.rollback();
        } else if (failed) {
          continue;
        }
        expect(new Map([...world].sort())).toEqual(new Map([...stable].sort()));
      }
      attemptTally.add(exceptions);
    }),
    { numRuns: LIFECYCLES * 8, seed: SEED, unbiased: true },
  );
  attemptTally.check();
});
