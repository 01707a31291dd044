/** Creates or updates a resource in the emulator, and reads its ID and attributes. */
import { Emulator } from './emulator';
import { EmulatorRejection, toGetAtt } from './emulator-stack';
import { arn } from './names';
import { ResourceRequest, ResourceUpdate, Success } from './resource-provider';
import { isList, toMembers, Value, ValueObject } from '../template/value';

/** Separates the members of a list attribute, because outputs must be strings. */
const SEPARATOR = '\n';

/** @throws EmulatorRejection */
export async function emulate(
  request: ResourceRequest | ResourceUpdate,
  emulator: Emulator,
): Promise<Partial<Success>> {
  const { type, properties, attributesRead } = request;
  const stack = emulator.getStack(request);
  const deploy = async (values: readonly Value[]) =>
    stack.deploy(
      { Type: type, Properties: properties },
      Object.fromEntries(values.map((value, index) => [`Attribute${index}`, value])),
    );
  const read = async (values: readonly Value[]) =>
    deploy(values).catch((error: unknown) => {
      if (error instanceof EmulatorRejection) return undefined;
      throw error;
    });
  // One attribute that is a list, or that the emulator does not support, fails the whole stack. Each attribute is
  // then requested separately.
  const readOne = async (value: Value) => (await read([value]))?.Attribute0;
  const whole = attributesRead.length === 0 ? undefined : await read(attributesRead.map(toGetAtt));
  const { Ref: physicalId = stack.name } = whole ?? (await deploy([]));
  const attributes: Record<string, Value> = {};
  for (const [index, name] of attributesRead.entries()) {
    const scalar = whole === undefined ? await readOne(toGetAtt(name)) : (whole[`Attribute${index}`] ?? '');
    const found = scalar ?? (await readOne({ 'Fn::Join': [SEPARATOR, toGetAtt(name)] }))?.split(SEPARATOR);
    if (found !== undefined) attributes[name] = found;
  }
  await updateTags(request, physicalId, emulator);
  const unsupported = attributesRead.filter((name) => attributes[name] === undefined);
  if (unsupported.length === 0) return { physicalId, attributes };
  return {
    physicalId,
    attributes,
    standIn: `The emulator does not return the attributes [${unsupported.join(', ')}].`,
  };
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
