/** A service with named things, and a named handler for it. */
import { defineNamedHandler, type NamedHandlers, type Outputs, type Properties } from '../../../../../lambda/runtime';
import { LocalResource, type LocalResourceOptions, type LocalResourceResult } from '../../../../../local';

export interface Thing {
  mark: string | undefined;
  size?: unknown;
}

export type Methods = NamedHandlers<Properties, Outputs, string, string, Thing, unknown>;

/** The service ignores letter case. It rejects the size `bad`, but only after it has created the thing. */
export function aService() {
  const things = new Map<string, Thing>();
  const toKey = ({ name }: Properties): string => String(name).toLowerCase();

  const methods: Methods = {
    find: async ({ properties }) => things.get(toKey(properties)),
    apply: async ({ properties, shortOwner }, found) => {
      const thing: Thing = found ?? { mark: shortOwner };
      things.set(toKey(properties), thing);
      if (properties.size === 'bad') throw new Error('The size is rejected.');
      thing.size = properties.size;
    },
    delete: async ({ properties }) => things.delete(toKey(properties)),
  };

  const define = (overrides: Partial<Methods> & { replaceOn?: string[] } = {}) =>
    defineNamedHandler({ replaceOn: ['name'], ...methods, ...overrides });
  const declare = (overrides?: Parameters<typeof define>[0], options?: LocalResourceOptions) =>
    new LocalResource(define(overrides), options);

  /** Leaves a thing behind, as a stack with the same name would. */
  const retain = async (name: string): Promise<void> => void (await declare().create({ name, size: 'retained' }));

  return { things, methods, define, declare, retain, listNames: () => [...things.keys()].sort() };
}

export function listWarnings(...results: readonly (LocalResourceResult | undefined)[]): unknown[] {
  const logs = results.flatMap((result) => result?.logs ?? []);
  return logs.filter(({ level }) => level === 'warn').map(({ message }) => message);
}

/** The mark that a reason tells the user to set. */
export function readSuggestedMark(reason = ''): string | undefined {
  return /set its mark to (\S+)[.]/.exec(reason)?.[1];
}

export const hang = async (): Promise<never> => new Promise(() => {});
