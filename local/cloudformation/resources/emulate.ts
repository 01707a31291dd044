/**
 * Creates or updates a resource in the emulator, and names whatever about it is not real.
 *
 * | the emulator's response                         | the resource                                         |
 * |-------------------------------------------------|------------------------------------------------------|
 * | a rejection                                     | is a stand-in (`aws-resource.ts`)                    |
 * | no ID, after an update of a resource with an ID | stays as it was, and the update is a stand-in        |
 * | no ID otherwise                                 | is a stand-in                                        |
 * | another ID, although the identity is the same   | has that ID, and the update is a stand-in            |
 * | no value for an attribute                       | exists, and the attribute is a stand-in              |
 */
import { Emulator } from './emulator';
import { EmulatorRejection, findPhysicalId, Outputs, toGetAtt } from './emulator-stack';
import { arn } from './names';
import { ResourceRequest, ResourceUpdate, Success } from './resource-provider';
import { isList, toMembers, Value, ValueObject } from '../template/value';

/** Separates the members of a list attribute, because outputs must be strings. */
const SEPARATOR = '\n';

export interface Emulation {
  readonly request: ResourceRequest | ResourceUpdate;
  /** Whether the request is an update that needs no replacement, as far as the simulator knows. */
  readonly isInPlace: boolean;
}

/** The ID and the attributes are absent if the emulator has done nothing. */
export type Emulated = Partial<Pick<Success, 'physicalId' | 'attributes' | 'standIn'>>;

/** Deploys the resource, with these outputs besides those that every deployment has. */
type Deploy = (outputs?: Readonly<Record<string, Value>>) => Promise<Outputs>;

/** @throws EmulatorRejection */
export async function emulate(emulation: Emulation, emulator: Emulator): Promise<Emulated> {
  const before = await emulator.getStack(emulation.request).read();
  return put(emulation, emulator, before);
}

async function put(emulation: Emulation, emulator: Emulator, before: Outputs | undefined): Promise<Emulated> {
  const { request, isInPlace } = emulation;
  const { type, properties, attributesRead } = request;
  const stack = emulator.getStack(request);
  const oldId = findPhysicalId(before);
  const deploy: Deploy = async (outputs) =>
    stack.deploy({ Type: type, Properties: properties }, { PhysicalId: oldId, ...outputs });
  // Attributes come later, because a missing one fails the whole stack, or hides all of its outputs.
  const { Ref: ref } = await deploy().catch(async (error: unknown) => {
    // moto keeps the stack of a resource that it rejects, and would treat the next attempt as an update.
    if (before === undefined) await stack.delete().catch(() => undefined);
    throw error;
  });
  if (ref === undefined) {
    if ('physicalId' in request && oldId !== undefined)
      return { standIn: `The emulator has skipped the update, so "${oldId}" keeps its old properties.` };
    // The stack holds nothing. If it is older than this request, only a new one shows whether the type is skipped.
    await stack.delete();
    return before === undefined
      ? { standIn: `The emulator skips the type ${type}.` }
      : put(emulation, emulator, undefined);
  }
  const attributes = await readAttributes(attributesRead, deploy);
  const physicalId = ref;
  // This also restores the outputs that a missing attribute has hidden.
  if (attributesRead.length > 0 || physicalId !== (oldId ?? ref)) await deploy({ PhysicalId: physicalId });
  await updateTags(request, physicalId, emulator);
  const missing = attributesRead.filter((name) => attributes[name] === undefined);
  const isReplaced = isInPlace && before?.Ref !== undefined && before.Ref !== ref;
  const reasons = [
    isReplaced && `The emulator has replaced "${oldId}" with a new resource. CloudFormation may update it in place.`,
    missing.length > 0 && `The emulator does not return the attributes [${missing.join(', ')}].`,
  ];
  return { physicalId, attributes, standIn: reasons.filter(Boolean).join(' ') || undefined };
}

/** @returns the attributes that the emulator has */
async function readAttributes(names: readonly string[], deploy: Deploy): Promise<ValueObject> {
  const read = async (values: readonly Value[]): Promise<readonly (string | undefined)[]> => {
    try {
      const outputs = await deploy(Object.fromEntries(values.map((value, index) => [`Attribute${index}`, value])));
      return values.map((_, index) => outputs[`Attribute${index}`]);
    } catch (error) {
      if (error instanceof EmulatorRejection) return [];
      throw error;
    }
  };
  const together = names.length > 1 ? await read(names.map(toGetAtt)) : [];
  const attributes: Record<string, Value> = {};
  for (const [index, name] of names.entries()) {
    const scalar = together[index] ?? (await read([toGetAtt(name)]))[0];
    const value = scalar ?? (await read([{ 'Fn::Join': [SEPARATOR, toGetAtt(name)] }]))[0]?.split(SEPARATOR);
    if (value !== undefined) attributes[name] = value;
  }
  return attributes;
}

async function updateTags(request: ResourceRequest | ResourceUpdate, id: string, emulator: Emulator): Promise<void> {
  const { stack, type, properties } = request;
  const tags = readTags(properties);
  const oldTags = 'oldProperties' in request ? readTags(request.oldProperties) : {};
  const removed = Object.keys(oldTags).filter((key) => !Object.hasOwn(tags, key));
  if (Object.keys(tags).length > 0) await emulator.tag(arn(type, id, stack), stack.region, tags);
  if (removed.length > 0) await emulator.untag(arn(type, id, stack), stack.region, removed);
}

/** Reads the `Tags` of most types, which are a list. */
function readTags({ Tags: given = [] }: ValueObject): Record<string, string> {
  const tags = (isList(given) ? given : []).map(toMembers);
  return Object.fromEntries(tags.map(({ Key: key, Value: value }) => [String(key), String(value)]));
}
