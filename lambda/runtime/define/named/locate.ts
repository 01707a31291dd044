/** Determines which thing a request is about. */
import { callFind, type Existing, type Named, type Target } from './calls';
import type { Request } from './marks';
import { describeInvalidName } from './reasons';
import { ID_SEPARATOR } from '../../../../src/wire';
import { isDefaultId } from '../../../../src/wire/default-id';
import { formatNamedId, parseNamedId } from '../../../../src/wire/named-id';
import { failWith } from '../../../shared/reason';
import { describeType } from '../../../shared/values';
import { getNamedMembers } from '../../methods/named-members';

/**
 * @param id by default the name
 * @returns undefined if the properties name no thing
 */
export function locate(named: Named, request: Request, id?: string): Target | undefined {
  const name = formatNamedId(named.replaceOn.map((property) => request.properties[property]));
  return name === undefined ? undefined : { ...named, request, name, id: id ?? name };
}

export function expectTarget(named: Named, request: Request, id?: string): Target {
  const target = locate(named, request, id);
  if (target === undefined) {
    // A part of a longer name may be empty.
    const invalid = named.replaceOn.find((property) => formatNamedId(['', request.properties[property]]) === undefined);
    const property = invalid ?? named.replaceOn.join();
    failWith(describeInvalidName(property, describeType(request.properties[property])));
  }

  const names = named.replaceOn.join(' and ');
  if (target.id.includes(ID_SEPARATOR)) {
    failWith(`${names} must not contain "${ID_SEPARATOR}", but got "${target.id}".`);
  }
  return target;
}

/** Looks for the thing under the properties, and then under the values that their defaults used to have. */
export async function findDeployed(target: Target): Promise<{ target: Target; existing?: Existing }> {
  const existing = await callFind(target);
  const earlier = existing?.isOwn ? undefined : locateByOldDefaults(target);

  const deployed = earlier && (await callFind(earlier));
  return earlier && deployed?.isOwn && deployed.kind !== 'plain'
    ? { target: earlier, existing: deployed }
    : { target, existing };
}

/** A thing that is being deleted may be gone already. The poll must then not turn to another owner's. */
export async function locatePolled(wanted: Target): Promise<Target> {
  const earlier = locateByOldDefaults(wanted);
  if (earlier === undefined) return wanted;

  const { target, existing } = await findDeployed(wanted);
  return existing?.isOwn === false ? earlier : target;
}

/**
 * After a default has changed, the ID still has the old value. Only a mark can show that the ID was made from the
 * properties at all.
 *
 * A value that the stack has been passing stays, because the ID of a restored copy still names the original.
 *
 * @returns undefined unless other defaults would give the thing its ID as its name
 */
function locateByOldDefaults(target: Target): Target | undefined {
  const { replaceOn, hasMark, request, name, id } = target;
  if (!hasMark || name === id || isDefaultId(id)) return undefined;

  const { given, oldGiven } = getNamedMembers(request);
  const parts = parseNamedId(id, replaceOn.length);
  const properties = { ...request.properties };
  const oldProperties = { ...request.oldProperties };

  for (const [index, property] of replaceOn.entries()) {
    const value = convertLike(properties[property], parts[index]);
    const wasOmitted = request.requestType === 'Update' && !oldGiven.includes(property);
    const statesDefault = wasOmitted && !request.changed.includes(property);

    if (statesDefault || !given.includes(property)) properties[property] = value;
    if (wasOmitted) oldProperties[property] = value;
  }

  const earlier = locate(target, { ...request, properties, oldProperties }, id);
  return earlier?.name === id ? earlier : undefined;
}

function convertLike(model: unknown, part: string | undefined): unknown {
  if (typeof model === 'number') return Number(part);
  return typeof model === 'boolean' ? part === 'true' : part;
}
