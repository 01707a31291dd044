/** A named handler for DNS records in memory, and the ordinary bugs of that form. */
import { defineNamedHandler } from '../../../../lambda/runtime';
import type { Properties } from '../../../../lambda/runtime/types/requests';

export interface DnsRecord {
  readonly value?: unknown;
  readonly comment?: string;
}

export type Records = Map<string, DnsRecord>;

export type Bug =
  | 'apply forgets the mark'
  | 'apply overwrites the mark'
  | 'apply overwrites the mark only in a change'
  | 'apply ignores a change'
  | 'apply always creates'
  | 'apply creates nothing for a changed value'
  | 'find swallows its error'
  | 'find returns the wrong field'
  | 'find returns only the mark'
  | 'find throws for a missing thing'
  | 'find returns a missing thing'
  | "find hides other owners' things"
  | 'delete does nothing'
  | 'delete fails'
  | 'delete ignores the zone'
  | 'replaceOn omits the zone'
  | 'replaceOn lists the value';

export const RECORDS = [
  { zone: 'com', name: 'shop', value: 'a' },
  { zone: 'com', name: 'shop', value: 'b' },
  { zone: 'org', name: 'shop', value: 'b' },
  { zone: 'org', name: 'blog', value: 'b' },
];

export function toKey({ zone, name }: Properties): string {
  return `${zone}/${name}`;
}

export function createRecordHandler(records: Records, bug?: Bug) {
  const replaceOn = ['name'];
  if (bug !== 'replaceOn omits the zone') replaceOn.unshift('zone');
  if (bug === 'replaceOn lists the value') replaceOn.push('value');

  return defineNamedHandler({
    replaceOn,
    find: async ({ properties, owns }) => {
      const record = records.get(toKey(properties));
      if (bug === 'find swallows its error') return undefined;
      if (bug === 'find throws for a missing thing' && !record) throw new Error('The record was not found.');
      if (bug === 'find returns a missing thing') return { mark: record?.comment };
      if (bug === "find hides other owners' things" && !owns(record?.comment)) return undefined;
      // As in JavaScript, which no compiler checks.
      if (bug === 'find returns only the mark') return JSON.parse(JSON.stringify(record?.comment ?? null));
      return record && { mark: bug === 'find returns the wrong field' ? String(record.value) : record.comment };
    },
    apply: async ({ properties, changed, shortOwner }, found) => {
      if (found && bug === 'apply always creates') throw new Error('The record already exists.');
      if (found && bug === 'apply ignores a change') return;
      if (!found && bug === 'apply creates nothing for a changed value' && changed.includes('value')) return;

      const dropsMark =
        bug === 'apply forgets the mark' ||
        (found && bug === 'apply overwrites the mark') ||
        (found && changed.length > 0 && bug === 'apply overwrites the mark only in a change');
      records.set(toKey(properties), { value: properties.value, comment: dropsMark ? undefined : shortOwner });
    },
    delete: async ({ properties }) => {
      if (bug === 'delete does nothing') return;
      if (bug === 'delete fails') throw new Error('The record is locked.');
      records.delete(toKey(properties));
      if (bug === 'delete ignores the zone') records.delete(toKey({ ...properties, zone: 'org' }));
    },
  });
}
