/**
 * Connects the planner (plan.ts) to the runtime.
 *
 * The runtime replaces a thing when its property `thing` changes. In the template, `thing` also changes with the
 * `replaceOn` list and with every fixed ID, and it lacks the region and the account. So `prepareUpdate` sets the two
 * values that the runtime compares.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { findCreation, findFixedId, isMoved, listVersions, type Change } from './change';
import { mayDeleteSameThing } from './deletion';
import { canRenameInPlace, listRenames } from './names';
import { CHOOSE_CALL, CREATE_OR_UPDATE, FAIL_OR_SKIP, KEEP_OR_CHANGE_ID, KEEP_OR_REPLACE } from './plan';
import { describeOrphan } from './reasons';
import { ASK, plan, type Direction, type Facts, type Table } from './table';
import { ID_SEPARATOR, parsePlaceholderId, stripIdSuffix } from '../../../src/wire';
import type { SentCalls, SentCreate } from '../../../src/wire/aws-call';
import { toThingId } from '../../../src/wire/aws-call-ids';
import type { PhysicalResourceRequest } from '../../runtime';
import { createStackQuery, readStackPhase } from '../../shared/stack-phase';
import { toRecord } from '../../shared/values';
import { convertProperties, isAwsCustomResource } from '../aws-custom-resource';
import { findInvalidCall, isValid } from '../check';
import { findPlace, hasNewFixedId, isSameRequest, isSameValue } from '../compare';
import { isNotFound } from '../../shared/aws/errors';
import { parseCalls, parseOldCalls } from '../properties';
import type { Run } from '../send';

type Sent = Readonly<Record<string, unknown>>;

/** What is known about the running Update. */
export interface PlannedUpdate {
  /** The old properties are those of an `AwsCustomResource`. */
  readonly isMigration: boolean;
  readonly replacement?: Replacement;
  /** Set once CloudFormation has been asked. */
  direction?: Direction;
}

interface Replacement {
  /** The rule that has decided on it. */
  readonly rule: string;
  /** `create` must reject it, because deleting one of the two things may delete the other. */
  readonly isUnsafe: boolean;
  readonly change: Change;
  /** The runtime's ID of the current thing. */
  readonly currentId: string;
  /** The new fixed ID, unless an earlier thing of the resource had it. */
  readonly unusedId?: string;
  readonly oldThing: unknown;
  readonly newThing: unknown;
}

/** It is not passed in the properties, because the runtime recognizes a rollback by their digest. */
export const plannedUpdate = new AsyncLocalStorage<PlannedUpdate | undefined>();

/** Returns the event for the runtime, and what the methods need to know. */
export function prepareUpdate(event: Sent): { readonly event: Sent; readonly planned: PlannedUpdate } {
  const properties = toRecord(event.ResourceProperties);
  const isMigration = isAwsCustomResource(event.OldResourceProperties);
  const old: Sent = isMigration
    ? { ...convertProperties(event.OldResourceProperties) }
    : toRecord(event.OldResourceProperties);
  const prepare = (newThing: unknown, oldThing: unknown, replacement?: Replacement) => ({
    event: {
      ...event,
      ResourceProperties: { ...properties, thing: newThing },
      OldResourceProperties: { ...old, thing: oldThing },
    },
    planned: { isMigration, replacement },
  });

  const [stackId, physicalId] = [String(event.StackId), String(event.PhysicalResourceId)];
  // The Create has failed, so there is no thing to replace.
  if (parsePlaceholderId(physicalId, stackId, String(event.LogicalResourceId))) {
    return prepare(properties.thing, old.thing);
  }
  const currentId = stripIdSuffix(physicalId);
  const change = { calls: readIdentity(properties), before: readIdentity(old), stackId, id: toThingId(currentId) };
  const { name: rule, decision } = plan(KEEP_OR_REPLACE, change);
  if (decision === 'keep') return prepare(properties.thing, properties.thing);
  const [newThing, oldThing] = [change.calls, change.before].map((calls) => describeThing(calls, change));
  const newId = findFixedId(change.calls);
  const isUsed = physicalId.split(ID_SEPARATOR).some((part) => part === newId);
  const ids = { currentId, unusedId: isUsed ? undefined : newId };
  return prepare(newThing, oldThing, { rule, isUnsafe: decision === 'reject', change, ...ids, oldThing, newThing });
}

/** Takes only what decides the identity, because flags are still strings in CloudFormation's request. */
function readIdentity({ thing, create, update, delete: remove }: Sent): SentCalls {
  const strip = (call: unknown): unknown => call && { ...toRecord(call), waitFor: undefined, expect: undefined };
  return parseOldCalls({ thing, create: strip(create), update: strip(update), delete: strip(remove) });
}

/** Frozen, because the physical IDs of deployed things hold its fingerprint. */
function describeThing(calls: SentCalls, change: Change): unknown {
  const { thing } = calls;
  if (isMoved(change)) return { thing, where: findPlace(findCreation(calls), change.stackId) };
  // `thing` lacks an ID that only `onUpdate` has.
  return isSameValue(change.calls.thing, change.before.thing) ? { thing, id: findFixedId(calls) } : thing;
}

/** Returns the `thing` that the runtime is to take for the current one. It calls `create` unless that is the new one. */
export async function findCurrentThing({ change, oldThing, newThing }: Replacement, run: Run): Promise<unknown> {
  return (await decide(CREATE_OR_UPDATE, change, run)) === 'create' ? oldThing : newThing;
}

/** Whether deleting the replaced thing may delete the new one, now that the ID of that is known. */
export function wouldDeleteItself({ change }: Replacement, id: string): boolean {
  const [old, next] = listVersions(change);
  return mayDeleteSameThing({ ...old, id: change.id }, { ...next, id }, change.stackId);
}

export function readChange({
  properties,
  oldProperties,
  stackId,
  physicalResourceId,
}: PhysicalResourceRequest): Change {
  const [calls, before] = [parseCalls(properties), parseOldCalls(oldProperties)];
  return { calls, before, stackId, id: toThingId(physicalResourceId) };
}

/**
 * Returns the call that an Update sends to the current thing, if it needs one.
 *
 * @throws if the Update is rejected
 */
export async function chooseCall(change: Change, resourceType: string, run: Run): Promise<SentCreate | undefined> {
  const { calls, before, stackId } = change;
  const problem = findInvalidCall(calls, before, { stackId, log: run.log });
  const facts = {
    ...change,
    skipsReplacement: plannedUpdate.getStore()?.replacement !== undefined,
    problem,
    // `AwsCustomResource`, whose type this is, checks nothing.
    wasAlwaysValid: problem !== undefined && resourceType !== 'Custom::AWS' && isValid(before),
    outputsInId: Object.keys(readOutputFromId(change)),
  };
  const step = await decide(CHOOSE_CALL, facts, run);
  if ('fail' in step) throw new Error(step.fail);
  if (calls.update === undefined && step.send === undefined && !isSameRequest(calls.create, before.create, stackId)) {
    run.log.warn('onCreate has changed, but nothing was called, because the resource has no onUpdate.');
  }
  if (step.send !== undefined && !facts.skipsReplacement) warnOfOrphan(change, run);
  return step.send;
}

/** Without a new ID, CloudFormation sends no Delete for the old name. */
function warnOfOrphan({ calls, before, id, stackId }: Change, { log }: Run): void {
  const { update } = calls;
  if (update === undefined || calls.delete === undefined) return;
  if (update.physicalResourceIdPath !== undefined || hasNewFixedId(update, before.update)) return;
  const [old, next] = [
    { calls: before, id },
    { calls, id },
  ];
  const names = [...new Set(listRenames(old, next).flatMap(({ parameter }) => parameter ?? []))];
  if (names.length === 0 || canRenameInPlace(old, next) || mayDeleteSameThing(old, next, stackId)) return;
  log.warn(describeOrphan(names));
}

/** @throws the error of an Update's call, unless the Update can succeed without the call */
export async function throwUnlessSkipped(
  change: Change & { readonly reversesRejection: boolean },
  error: unknown,
  run: Run,
): Promise<void> {
  const facts = { ...change, isNotFound: isNotFound(toRecord(error).cause) };
  if ((await decide(FAIL_OR_SKIP, facts, run)) === 'fail') throw error;
  run.log.warn(`onUpdate has failed, but "${change.id}" is unchanged or gone, so there is nothing to roll back.`, {
    error,
  });
}

/** Whether the resource takes the new ID of `onUpdate`, so that CloudFormation deletes the old one. */
export async function takesNewId(change: Change, newId: string, run: Run): Promise<boolean> {
  if (newId === change.id) return false;
  if ((await decide(KEEP_OR_CHANGE_ID, { ...change, newId }, run)) === 'change') return true;
  if (!isSameRequest(change.calls.delete, change.before.delete, change.stackId)) {
    run.log.warn(
      `The physical ID stays "${change.id}", because onDelete for it may also delete "${newId}". ` +
        'If those are two things, the old one is orphaned.',
    );
  }
  return false;
}

/** A migration needs no call for the field that `AwsCustomResource` has taken the physical ID from. */
export function readOutputFromId({ calls, before, id }: Change): Record<string, string> {
  const [path, ...others] = [before.create, before.update]
    .filter((call) => (call?.physicalResourceIdPath ?? call?.physicalResourceId) !== undefined)
    .map((call) => call?.physicalResourceIdPath);
  const isId = path !== undefined && others.every((other) => other === path);
  const isWanted = isId && plannedUpdate.getStore()?.isMigration && calls.outputPaths?.includes(path);
  return isWanted ? { [path]: id } : {};
}

/** Plans, and asks CloudFormation if a rule needs the direction. */
async function decide<Known extends Facts, Decision>(
  table: Table<Known, Decision | typeof ASK>,
  facts: Known,
  run: Run,
): Promise<Decision> {
  const planned = plannedUpdate.getStore() ?? { isMigration: false };
  for (;;) {
    const { name, decision } = plan(table, { ...facts, direction: planned.direction });
    if (decision !== ASK) {
      run.log.info('AwsCall plan', { rule: name });
      return decision;
    }
    planned.direction = await readDirection(facts.stackId, name, run);
  }
}

async function readDirection(stackId: string, rule: string, run: Run): Promise<Direction> {
  try {
    const phase = await readStackPhase(createStackQuery({ ...run, stackId }, run));
    if (phase === 'deploying') return 'deployment';
    return phase === 'rolling-back' ? 'rollback' : 'unknown';
  } catch (error) {
    run.log.warn(
      'Cannot determine whether the stack is rolling back, so the update may skip a check or a replacement. ' +
        'Let the function call cloudformation:DescribeStacks.',
      { rule, error },
    );
    return 'unknown';
  }
}
