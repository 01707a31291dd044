/**
 * Random lifecycles of a resource, with the handlers that people write, other owners' things of the same
 * names, and faults. No thing is deleted wrongly, and no success hides a missing thing.
 */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { VERSIONS, type VersionName } from './contracts';
import { Lifecycle, type Scenario, type Step } from './lifecycle';
import { FAULTS, hasUniqueNames, NAMINGS, READS } from './service';
import { thingOf } from '../../../../lambda/runtime/things/thing';
import { DEFAULT_VARIANTS, selectVariants, VARIANTS } from '../../../../local/cloudformation/protocol/variants';

/** Lifecycles under the default variant. The other variants share as many again. */
const LIVES = Number(process.env.LIVES ?? 200);
/** The same lifecycles every time, so that a failure shows a change. Another seed plays others. */
const SEED = Number(process.env.LIVES_SEED ?? 20_261_217);
/** Enough for 10,000 lifecycles on a slow machine. */
const TIMEOUT_MILLISECONDS = 1_200_000;

function rarely<T>(value: fc.Arbitrary<T>, oneIn: number): fc.Arbitrary<T | undefined> {
  return fc.oneof({ arbitrary: fc.constant(undefined), weight: oneIn - 1 }, { arbitrary: value, weight: 1 });
}

const aKey = fc.constantFrom('a', 'b', 'a', 'b', 'c');

const aStep: fc.Arbitrary<Step> = fc.record({
  key: aKey,
  size: fc.constantFrom('1', '1', '1', '1', '2', '2', '2', '2', ''),
  zone: fc.constantFrom(undefined, 'east', 'west'),
  version: rarely(fc.constantFrom(...Object.keys(VERSIONS) as VersionName[]), 3),
  fault: rarely(fc.constantFrom(...FAULTS, 'sibling fails', 'sibling fails'), 2),
  presence: rarely(fc.constantFrom('retained', 'retained', 'removed'), 3),
  isRetried: rarely(fc.constant(true), 5),
  isDeletedByHand: rarely(fc.constant(true), 10),
  takenKey: rarely(aKey, 5),
});

const aScenario: fc.Arbitrary<Scenario> = fc.record({
  naming: fc.constantFrom(...NAMINGS),
  read: fc.constantFrom(...READS),
  deletesByName: rarely(fc.constant(true), 3),
  adopts: fc.boolean(),
  deletesUnknown: fc.boolean(),
  recreateIfMissing: fc.boolean(),
  isSlow: rarely(fc.constant(true), 4),
  isAdopted: rarely(fc.constant(true), 4),
  isShared: rarely(fc.constant(true), 3),
  isCold: fc.boolean(),
  steps: fc.array(aStep, { minLength: 2, maxLength: 7 }),
}).map((scenario) => ({
  ...scenario,
  // docs/handlers.md says when these two options are safe.
  deletesUnknown: scenario.deletesUnknown && scenario.naming === 'default ID' && !scenario.deletesByName,
  recreateIfMissing: scenario.recreateIfMissing && scenario.read === 'complete' && !scenario.deletesByName,
}));

/** Leaves out of a step what the service cannot do, or what the manual advises against. */
function restrict(step: Step, scenario: Scenario, { held }: Lifecycle): Step {
  const { naming, read, deletesByName } = scenario;
  let { version = held?.step.version ?? 'first', key, zone, takenKey } = step;
  // A unique name cannot change in place, or exist in two zones.
  const isImpossible = version === 'nothing replaces'
    ? hasUniqueNames(scenario)
    : version === 'zones replace' && hasUniqueNames(scenario) && (naming !== 'key' || read === 'by name' || deletesByName);
  if (isImpossible) version = 'first';
  // docs/handlers.md, "When the contract changes": no value changes together with the contract.
  if (held && version !== (held.step.version ?? 'first')) ({ key, zone } = held.step);
  // docs/faults.md, "Limits": the environment that only saw the rollback would take the retry for one.
  const size = step.size === '' && held && version !== held.step.version && !scenario.isCold ? '1' : step.size;
  // docs/faults.md, "Limits": a value that changed in place has left a stale fingerprint in the ID.
  if (held?.thing?.isMoved && version !== 'nothing replaces' && version !== 'zones in place') {
    ({ key, zone } = held.step);
  }
  if (held?.thing?.isMoved && version === 'zones in place') ({ key } = held.step);
  if (!VERSIONS[version].hasZones) zone = undefined;
  // docs/faults.md, "Limits": a name that the stack still holds, or held last, is taken for its own thing.
  const current = held && thingOf(held.physicalId);
  const isOwnName = takenKey === held?.step.key || takenKey === current?.id;
  const isPreviousName = takenKey === current?.replaced?.id && read !== 'complete' && read !== 'by name';
  if (isOwnName || isPreviousName) takenKey = undefined;
  // docs/faults.md, "Limits": without `read`, a fingerprint or the note in /tmp, nothing shows a rollback.
  const isOpaque = current && current.fingerprint === undefined && current.id !== held.step.key;
  if (read === 'none' && isOpaque && scenario.isCold) ({ key, zone } = held.step);
  // docs/handlers.md: `deleteUnknown: 'delete'` is for things that are not worth retaining.
  const presence = scenario.deletesUnknown && step.presence === 'retained' ? undefined : step.presence;
  // docs/faults.md, "Limits": after the retry, the Delete for the interrupted Create calls `deleteUnknown`.
  const isRetried = scenario.deletesUnknown && !held ? undefined : step.isRetried;
  return { ...step, version, key, size, zone, takenKey, presence, isRetried };
}

/** docs/faults.md, "Limits": the replacements that a reverse Update cannot take back. */
function isBeyondReverseUpdate({ key, zone }: Step, scenario: Scenario, lifecycle: Lifecycle): boolean {
  const { held, service } = lifecycle;
  if (scenario.rollbackPhysicalId === 'none' || !held) return false;
  if (key === held.step.key && zone === held.step.zone) return false;
  const hasNoReadById = scenario.read === 'none' || scenario.read === 'finds any ID';
  const returnsToRetained = service.things.has(thingOf(held.physicalId).replaced?.id ?? '');
  return scenario.naming === 'service' && (hasNoReadById || returnsToRetained);
}

async function playRestricted(scenario: Scenario): Promise<void> {
  const lifecycle = new Lifecycle(scenario);
  const played: Step[] = [];
  for (const step of scenario.steps) {
    const restricted = restrict(step, scenario, lifecycle);
    if (isBeyondReverseUpdate(restricted, scenario, lifecycle)) continue;
    played.push(restricted);
    await lifecycle.play(restricted);
    // After a reverse Update was skipped, the stack holds the replacement, and the user has to sort that out.
    const needsRepair = scenario.rollbackPhysicalId !== 'none' && lifecycle.endings.includes('stuck');
    if (lifecycle.problems.length > 0 || needsRepair) break;
  }
  lifecycle.close();
  const { problems, endings } = lifecycle;
  if (problems.length > 0) throw new Error(`${problems.join('; ')} (${endings}) in ${JSON.stringify({ ...scenario, steps: played })}`);
}

const others = VARIANTS.filter((variants) => !isDeepStrictEqual(selectVariants(variants), DEFAULT_VARIANTS));

test.each([DEFAULT_VARIANTS, ...others])('under %j', async (variants) => {
  const numRuns = variants === DEFAULT_VARIANTS ? LIVES : Math.ceil(LIVES / others.length);
  const property = fc.asyncProperty(aScenario, async (one) => playRestricted({ ...one, ...variants }));
  await fc.assert(property, { numRuns, seed: SEED + others.indexOf(variants) });
}, TIMEOUT_MILLISECONDS);
