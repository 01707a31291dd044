/** Rules for handlers that were written for earlier versions. ../plan.ts shows where they apply. */
import { findEarlier } from '../../things/thing';
import { ifFoundById, read, REPLACE, reuse, UPDATE, type Rule, type Step } from '../facts';

/**
 * In 6b3743b and 8cd59d2, `read` returned no properties. It found a thing only if that had the `replaceOn`
 * values of the request.
 */
export const READ_COMPARES: Rule = {
  name: 'read-compares',
  decide: (facts) => {
    const { current, currentAsOld } = facts.observed;
    if (current === undefined || current.properties !== undefined) return undefined;
    if (currentAsOld === undefined) return read('currentAsOld');
    if (currentAsOld.properties !== undefined || current.exists === currentAsOld.exists) return undefined;
    return current.exists ? ifFoundById(facts, 'current', UPDATE) : REPLACE;
  },
};

/**
 * In 6b3743b, `read` was optional and IDs had no fingerprint. Such a thing could never be replaced again
 * unless the runtime trusts the old properties, as that version did. `defineHandler` warns of the risk.
 */
export const NO_READ_NO_FINGERPRINT: Rule = {
  name: 'no-read-no-fingerprint',
  decide: ({ handler, current, before }) =>
    !handler.hasRead && current?.fingerprint === undefined && !before.isInvalid ? REPLACE : undefined,
};

/**
 * 8cd59d2 took a retained thing back by its name, so its handlers need not adopt things in `create`. Their
 * `read` returns no properties.
 */
export const PREVIOUS_NAME: Rule<Step> = {
  name: 'previous-name',
  decide: (facts) => {
    const previous = findEarlier(facts.current, facts.wanted);
    if (previous === undefined || facts.observed.previous?.properties !== undefined) return undefined;
    return ifFoundById(facts, 'previous', reuse(previous.id, facts));
  },
};
