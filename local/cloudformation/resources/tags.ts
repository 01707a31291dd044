/** The tags that a template gives a resource. */
import { isList, toMembers, ValueObject } from '../template/value';

/** Reads the `Tags` of most types, which are a list. */
export function readTags({ Tags: given = [] }: ValueObject): Record<string, string> {
  const tags = (isList(given) ? given : []).map(toMembers);
  return Object.fromEntries(tags.map(({ Key: key, Value: value = '' }) => [String(key), String(value)]));
}
