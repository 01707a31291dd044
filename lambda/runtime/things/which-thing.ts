/**
 * Finds the thing that an Update is about, so that a rollback takes the old one back. thing.ts explains the
 * ids.
 */
import { isDefaultId } from './default-id';
import { hasNewProperties, type Difference, type Identity } from './identity';
import { isMadeOf, isNamedBy, physicalIdFor, thingOf, type Thing } from './thing';
import { refuse } from '../text/reason';
import { isRecord, membersOf } from '../text/values';

export interface Change {
  /** The resource's thing; `undefined` if its Create failed. */
  readonly own: Thing | undefined;
  /** The thing that it had with the new properties, as far as this execution environment has seen that. */
  readonly former: Thing | undefined;
  /** What the new and the old properties tell of their things. */
  readonly wanted: Identity;
  readonly before: Identity;
  /** The properties in `replaceOn` that the Update changes. */
  readonly differences: readonly Difference[];
  /** The Update undoes the last one, as far as this execution environment has seen that. */
  readonly isTakingBack: boolean;
  /** The handler's `read`, with the new properties or the old ones. */
  read(id: string, which?: 'old'): Promise<unknown>;
}

/**
 * The first line that fits decides. `own` is the thing that the resource has:
 *
 * | what is known                        | example                                  | the Update is about      |
 * |--------------------------------------|------------------------------------------|--------------------------|
 * | another thing had all new properties | `bob → alice` was made, back to `bob`    | that thing, if it exists |
 * | nothing in `replaceOn` changes       | another `size`                           | `own`                    |
 * | `own` has the new properties         | `bob → alice` failed, back to `bob`      | `own`                    |
 * | `own` has the old properties         | `bob → alice`                            | a new thing              |
 * | the last Update is undone            | `bob → alice` was refused, back to `bob` | `own`                    |
 * | nothing                              | `bob → alice`, and `own` is `srv-1`      | nothing: it fails        |
 *
 * A new thing may exist already, under its default id. No other thing can have that id.
 *
 * @returns the existing thing; `undefined` if it has to be made
 */
export async function whichThing(change: Change): Promise<Thing | undefined> {
  const { own, differences, isTakingBack, read } = change;
  if (own) {
    const former = formerThing(own, change);
    if (former && await isThere(former, read)) return former;
    if (differences.length === 0) return own;
    const original = mayGoBackToDefault(own, change) && await underDefaultId(change);
    if (original) return original;
    const isWanted = await hasWhatIsWanted(own, change);
    if (isWanted === undefined && !isTakingBack) refuse(unknownText(own, differences));
    if (isWanted !== false) return own;
  }
  return underDefaultId(change);
}

/** The other thing that the resource had with the new properties, if `own` or this environment knows it. */
function formerThing(own: Thing, { former, wanted, differences }: Change): Thing | undefined {
  // A change in place keeps `own`, even if another contract once made `former` for the same change.
  if (former && former.physicalId !== own.physicalId && differences.length > 0) return former;
  return own.digestBeforeReplacement === wanted.sentDigest ? own.replaced : undefined;
}

/**
 * A rollback may restore a contract that refuses the replacement's properties. If it goes back to a default,
 * neither the id of `own` nor `read` shows the change. But the old thing has its default id.
 */
function mayGoBackToDefault(own: Thing, { wanted, before, differences }: Change): boolean {
  return before.isRefused && differences.some(({ isGiven }) => !isGiven) && !isMadeOf(own, wanted);
}

/** The existing thing with the new default id: a rollback returns to it, or an earlier try has left it. */
async function underDefaultId({ own, wanted, before, read }: Change): Promise<Thing | undefined> {
  const id = wanted.defaultId;
  if ((own && !isDefaultId(own.physicalId)) || !await read(id)) return undefined;
  if (!own || hasOldProperties(own, before)) return thingOf(id);
  const { properties: told } = membersOf(await read(own.id));
  // A rollback has to answer with the short id that CloudFormation knows.
  if (!isRecord(told) || before.mayHaveMade(own.id, told)) return thingOf(id);
  // `own` was made under another `replaceOn`. No rollback could compute its id, so the new id holds it.
  return thingOf(physicalIdFor({ id, identity: wanted, replaced: own, oldIdentity: before }));
}

/** Properties that the contract refuses lack its defaults, so their fingerprint may fit by chance. */
function hasOldProperties(own: Thing, before: Identity): boolean {
  return isMadeOf(own, before) && !before.isRefused;
}

async function isThere({ id, isShortened }: Thing, read: Change['read']): Promise<boolean> {
  if (!await read(id)) return false;
  const why = 'after so many replacements, CloudFormation\'s id of it is not known any more';
  if (isShortened) refuse(`cannot go back to "${id}": ${why}`);
  return true;
}

/** Whether a thing has the new properties, and not the old ones; undefined if nobody can tell. */
async function hasWhatIsWanted(own: Thing, change: Change): Promise<boolean | undefined> {
  const { wanted, before, differences, read } = change;
  if (isMadeOf(own, wanted)) return true;
  if (hasOldProperties(own, before)) return false;
  const found = await read(own.id);
  if (!found) return false;
  const told = hasNewProperties(found, differences);
  if (told !== undefined) return told;
  // The user has skipped a rollback to the thing before, so that the old properties are those of that thing.
  if (own.replaced && isMadeOf(own.replaced, before)) return false;
  // `read` returned no `properties`, as in handlers for earlier versions. Then the name may tell, or a `read`
  // that compares the properties.
  const isNamedByNew = isNamedBy(own, wanted);
  if (isNamedByNew !== isNamedBy(own, before)) return isNamedByNew;
  return await read(own.id, 'old') ? undefined : true;
}

function unknownText({ id }: Thing, differences: readonly Difference[]): string {
  const names = differences.map(({ name }) => name).join(', ');
  const fix = `let read return what it has, as { outputs, properties: { ${names} } }`;
  return `nobody can tell whether "${id}" has the new ${names} or the old: ${fix}. `
    + 'Nothing was changed: a rollback that fails so can skip the resource. '
    + `Then bring "${id}" in line with the old template by hand`;
}
