/** The rules that apply with and without `identity`. */
import { deletesById, listVersionsById } from './change';
import { mayDeleteSameThing } from './deletion';
import { ASK, inDeployment, isProbableRollback, reject, type CallFacts, type CallStep, type IdFacts } from './facts';
import { CANNOT_RETURN_SECRETS } from './reasons';
import { isLookup, keepsOutputs, takesOutputsFromChange, type SentCreate } from '../../../src/wire/aws-call';
import type { Rule } from '../../shared/rules';
import { mayReturn } from '../check';
import { isSameTypedRequest, isSameValue } from '../compare';

type CallRule = Rule<CallFacts, CallStep>;

export const INVALID_CALL: CallRule = {
  name: 'invalid-call',
  decide: (facts) => {
    const { problem, direction, wasAlwaysValid, skipsReplacement } = facts;
    if (problem === undefined) return undefined;
    // No rollback can ask for an invalid call then.
    return direction === 'unknown' && wasAlwaysValid && !skipsReplacement ? { fail: problem } : reject(facts, problem);
  },
};

export const SECRETS_UNAVAILABLE: CallRule = {
  name: 'secrets-unavailable',
  decide: (facts) => {
    const { update, outputPaths = [], noEcho } = facts.calls;
    if (noEcho !== true || !takesOutputsFromChange(facts.calls)) return undefined;
    const isReturned = update !== undefined && outputPaths.every((path) => mayReturn(update, path));
    return isReturned ? undefined : reject(facts, CANNOT_RETURN_SECRETS);
  },
};

/** No resource keeps the outputs of a lookup. */
export const LOOKUP: CallRule = {
  name: 'lookup',
  decide: ({ calls }) => {
    const { create, update, read, outputPaths = [] } = calls;
    const hasOutputs = outputPaths.length > 0 && read === undefined && !takesOutputsFromChange(calls);
    return hasOutputs ? { send: update ?? create } : undefined;
  },
};

export const NEW_REQUEST = updateIf(
  'new-request',
  (update, { before, stackId }) => !isSameTypedRequest(update, before.update ?? before.create, stackId),
);

export const RERUN = updateIf('rerun', (_update, { calls, before }) => !isSameValue(calls.rerunOn, before.rerunOn));

export const NEW_OUTPUT = updateIf('new-output', (update, { calls, before, outputsInId }) => {
  const kept = keepsOutputs(calls) && keepsOutputs(before) ? (before.outputPaths ?? []) : [];
  const known = [...kept, ...outputsInId];
  return calls.outputPaths?.some((path) => !known.includes(path) && mayReturn(update, path)) === true;
});

/**
 * `onUpdate` is new, and repeats the old `onCreate`. An edit of that has sent nothing, so the thing may be outdated.
 * The rollback of the removal of `onUpdate` looks the same, and would get stuck on an error such as "already exists".
 */
export const ADDED_UPDATE: CallRule = {
  name: 'added-update',
  decide: (facts) => {
    const { calls, before } = facts;
    const isAdded = calls.update !== undefined && before.update === undefined;
    return isAdded ? inDeployment(facts, { send: calls.update }) : undefined;
  },
};

/** A call that only reads must check its new `expect` or `waitFor`. In a rollback, the old ones may never be met again. */
export const NEW_CHECK: CallRule = {
  name: 'new-check',
  decide: (facts) => {
    const [call, oldCall] = [facts.calls, facts.before].map(({ create, update }) => update ?? create);
    if (call === undefined || !isLookup(call)) return undefined;

    const checks = listChecks(call);
    if (checks.length === 0 || isSameValue(checks, listChecks(oldCall))) return undefined;
    if (facts.direction === undefined) return ASK;
    return isProbableRollback(facts) ? undefined : { send: call };
  },
};

const listChecks = (call?: SentCreate): unknown[] => [call?.expect ?? [], call?.waitFor ?? []].flat();

/** A rule that sends `onUpdate`, if there is one. */
export function updateIf(name: string, applies: (update: SentCreate, facts: CallFacts) => boolean): CallRule {
  return {
    name,
    decide: (facts) => {
      const { update } = facts.calls;
      return update !== undefined && applies(update, facts) ? { send: update } : undefined;
    },
  };
}

export const UNSAFE_DELETE: Rule<IdFacts, 'keep'> = {
  name: 'unsafe-delete',
  decide: (facts) => (mayDeleteSameThing(...listVersionsById(facts, facts.newId), facts.stackId) ? 'keep' : undefined),
};

/** Also without `onDelete`, because other resources may be waiting for the new ID. */
export const DELETES_BY_ID: Rule<IdFacts, 'change'> = {
  name: 'deletes-by-id',
  decide: ({ calls, before }) =>
    [calls, before].every((sent) => sent.delete === undefined || deletesById(sent)) ? 'change' : undefined,
};
