/** Decides what an Update sends when it keeps the thing. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { findInvalidCall, mayReturn } from './check';
import { hasNewFixedId, isSameRequest, isSameValue } from './compare';
import { listChangedNames } from './deletion';
import { toThingId, type Replacement } from './identity';
import type { Reversal } from './rollback';
import { keepsOutputs, takesOutputsFromChange, type SentCalls, type SentCreate } from '../../src/wire/aws-call';
import type { PhysicalResourceRequest } from '../runtime';

export interface UpdateContext {
  /** Set if the properties ask for a replacement. If `update` runs anyway, it rolls one back. */
  readonly replacement?: Replacement;
  readonly reversal: Reversal;
  /** The old properties are those of an `AwsCustomResource`. */
  readonly isMigration: boolean;
}

/** It is not passed in the properties, because the runtime recognizes a rollback by their digest. */
export const updateContext = new AsyncLocalStorage<UpdateContext | undefined>();

export interface Change {
  readonly calls: SentCalls;
  readonly before: SentCalls;
  readonly request: PhysicalResourceRequest;
}

/** Returns the reason why a deployment must not make this change. A rollback may. */
export function findObstacle({ calls, before, request }: Change): string | undefined {
  const id = toThingId(request.physicalResourceId);
  const names = calls.update ? [] : listChangedNames({ calls: before, id }, { calls, id }, request.stackId);
  if (names.length > 0) {
    const list = names.map((name) => `'${name}'`).join(', ');
    return (
      `onCreate has a new value for ${list}, but it does not run again, so onDelete would miss the ` +
      `existing thing. Nothing was changed. To replace the thing, set replaceOn: [${list}]. To change it ` +
      'in place, first add onUpdate in a separate deployment.'
    );
  }
  const invalid = findInvalidCall(calls, before, request);
  if (invalid !== undefined || !hasSecretsOfChange(calls) || returnsAllOutputs(calls)) return invalid;
  return (
    'This update cannot return the secret outputs, because only onCreate returns them and they are ' +
    'stored nowhere. Nothing was called. Add an onRead that returns them, or replace the thing: change a ' +
    'replaceOn value or the construct ID.'
  );
}

/** Returns the call that an Update sends, if it needs one. */
export function chooseUpdateCall(change: Change): SentCreate | undefined {
  const { calls, before, request } = change;
  const { create, update, read, outputPaths = [] } = calls;
  if (outputPaths.length > 0 && read === undefined && !takesOutputsFromChange(calls)) return update ?? create;
  if (update === undefined) {
    if (!isSameRequest(create, before.create, request.stackId)) {
      request.log.warn('onCreate has changed, but nothing was called, because the resource has no onUpdate.');
    }
    return undefined;
  }
  // This rolls back a replacement that failed, and so never touched the thing.
  if (create === undefined && updateContext.getStore()?.replacement !== undefined) return undefined;
  const kept = keepsOutputs(calls) && keepsOutputs(before) ? (before.outputPaths ?? []) : [];
  const known = [...kept, ...Object.keys(readOutputFromId(change))];
  const isNeeded =
    !isSameRequest(update, before.update ?? before.create, request.stackId) ||
    !isSameValue(calls.rerunOn, before.rerunOn) ||
    hasNewFixedId(update, before.update) ||
    outputPaths.some((path) => !known.includes(path) && mayReturn(update, path));
  return isNeeded ? update : undefined;
}

/** A migration needs no call for the field that `AwsCustomResource` has taken the physical ID from. */
export function readOutputFromId({ calls, before, request }: Change): Record<string, string> {
  const [path, ...others] = [before.create, before.update]
    .filter((call) => (call?.physicalResourceIdPath ?? call?.physicalResourceId) !== undefined)
    .map((call) => call?.physicalResourceIdPath);
  const isId = path !== undefined && others.every((other) => other === path);
  const isWanted = isId && updateContext.getStore()?.isMigration && calls.outputPaths?.includes(path);
  return isWanted ? { [path]: request.physicalResourceId } : {};
}

function hasSecretsOfChange(calls: SentCalls): boolean {
  return calls.noEcho === true && takesOutputsFromChange(calls);
}

function returnsAllOutputs({ update, outputPaths = [] }: SentCalls): boolean {
  return update !== undefined && outputPaths.every((path) => mayReturn(update, path));
}
