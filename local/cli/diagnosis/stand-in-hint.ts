/** The hint that offers `--stand-in` after the Create of a custom resource has failed a deployment. */
import { MISSING_FILE } from './layer-hint';
import { findGap, isNotFound } from '../../check/failures/obstacles';
import { hasHandler, STAND_IN_PREFIX, StackEvent } from '../../cloudformation/events/stack-event';
import { stripBoilerplate } from '../../cloudformation/protocol/messages';
import { ChosenStandInSettings } from '../../cloudformation/resources/chosen-stand-ins';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { findMissingPackage } from '../../lambda/runtimes/missing-packages';
import { NOT_EMULATED } from '../../shared/phrases';

export interface StandInHintOptions {
  readonly state?: string;
  readonly settings?: ChosenStandInSettings;
}

/** The words of Node.js, Python and libpq for a host that only the VPC can reach, or that a stand-in has made up. */
const UNKNOWN_HOST =
  /\bENOTFOUND\b|EAI_AGAIN|connect ETIMEDOUT|name or service not known|nodename nor servname|could not translate host/i;

/** The default reason of `cfn-response`, which most handlers of other libraries send. */
const UNKNOWN_CAUSE = /^See the details in CloudWatch Log Stream/;

export function findStandInHint(result: StackResult, { state, settings = {} }: StandInHintOptions): string | undefined {
  const { standIns = [], strict } = settings;
  if (strict === true) return undefined;

  const first = result.events.find(({ status }) => status === 'CREATE_FAILED' || status === 'UPDATE_FAILED');
  if (first === undefined || !isFailedCreate(first) || !mayFailOnlyLocally(first, result)) return undefined;

  const { logicalId } = first;
  const hint = `If ${logicalId} cannot work locally, deploy with ${formatOptions([...standIns, logicalId])}.`;

  // The next deployment first deletes such a stack, which would fail for the same resources again.
  const isDeletedFirst = state !== undefined && result.status === 'ROLLBACK_FAILED';
  const others = isDeletedFirst ? listUndeleted(result.events).filter((id) => id !== logicalId) : [];
  return others.length === 0 ? hint : `${hint} To get past the other failed Deletes, add ${formatOptions(others)}.`;
}

/** Without a physical ID, the resource has failed before its request, such as for a missing export. */
function isFailedCreate({ type, status, physicalId }: StackEvent): boolean {
  return hasHandler(type) && status === 'CREATE_FAILED' && physicalId !== undefined;
}

/** A stand-in would only hide any other failure, such as a name that is taken, a wrong port or a bug. */
function mayFailOnlyLocally({ reason = '' }: StackEvent, { events }: StackResult): boolean {
  // These have their own hints.
  if (findMissingPackage(reason) !== undefined || MISSING_FILE.test(reason)) return false;
  if (findGap(reason) !== undefined || reason.includes(NOT_EMULATED)) return true;
  if (UNKNOWN_HOST.test(reason) || UNKNOWN_CAUSE.test(stripBoilerplate(reason))) return true;

  const hasStandIn = events.some((event) => event.reason?.startsWith(STAND_IN_PREFIX));
  return hasStandIn && isNotFound(reason);
}

/** Lists the custom resources whose Create and Delete have both failed. */
function listUndeleted(events: readonly StackEvent[]): readonly string[] {
  const failedDeletes = events.filter(({ status }) => status === 'DELETE_FAILED');
  return events
    .filter(isFailedCreate)
    .map(({ logicalId }) => logicalId)
    .filter((id) => failedDeletes.some(({ logicalId }) => logicalId === id));
}

function formatOptions(logicalIds: readonly string[]): string {
  return [...new Set(logicalIds)].map((id) => `--stand-in ${id}`).join(' ');
}
