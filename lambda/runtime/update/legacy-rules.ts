/**
 * Rules for handlers that were written for earlier versions. They apply only if neither the physical ID nor
 * the `properties` from `read` show the current thing's `replaceOn` values. See plan.ts.
 */
import { ifFoundById, read, REPLACE, UPDATE, type Rule } from './facts';

export const LEGACY_RULES: readonly Rule[] = [
  {
    // In 6b3743b and 8cd59d2, `read` returned no properties. It found a thing only if that had the
    // `replaceOn` values of the request.
    name: 'read-compares',
    decide: (facts) => {
      const { current, currentAsOld } = facts.observed;
      if (current === undefined || current.properties !== undefined) return undefined;
      if (currentAsOld === undefined) return read('currentAsOld');
      if (currentAsOld.properties !== undefined || current.exists === currentAsOld.exists) return undefined;
      return current.exists ? ifFoundById(facts, 'current', UPDATE) : REPLACE;
    },
  },
  {
    // In 6b3743b, `read` was optional and IDs had no fingerprint. Such a thing could never be replaced again
    // unless the runtime trusts the old properties, as that version did. `defineHandler` warns of the risk.
    name: 'no-read-no-fingerprint',
    decide: ({ handler, current, before }) =>
      !handler.hasRead && current?.fingerprint === undefined && !before.isRefused ? REPLACE : undefined,
  },
];
