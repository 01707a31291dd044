/** The hint that offers `--stand-in` after the Create of a custom resource has failed a deployment. */
import { MISSING_FILE } from './layer-hint';
import { mayBeFailedRename } from './renames';
import { HAS_NO_MARK, HOLDS_OBJECT } from '../../../lambda/shared/phrases';
import { hasHandler, StackEvent } from '../../cloudformation/events/stack-event';
import { CREATION_CANCELLED } from '../../cloudformation/protocol/messages';
import { ChosenStandInSettings } from '../../cloudformation/resources/chosen-stand-ins';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { findMissingPackage } from '../../lambda/runtimes/missing-packages';

export interface StandInHintOptions {
  readonly state?: string;
  readonly settings?: ChosenStandInSettings;
}

/** Such code fails in Lambda, too, and a stand-in would hide that. */
const CANNOT_LOAD = /require\(\) of ES Module|UserCodeSyntaxError|HandlerNotFound|Cannot use import statement/;

export function findStandInHint(result: StackResult, { state, settings = {} }: StandInHintOptions): string | undefined {
  const { standIns = [], strict } = settings;
  if (strict === true || mayBeFailedRename(result)) return undefined;

  const first = result.events.find(({ status }) => status === 'CREATE_FAILED' || status === 'UPDATE_FAILED');
  if (first === undefined || !isFailedCreate(first) || hasKnownCause(first)) return undefined;
  if (CANNOT_LOAD.test(first.reason ?? '')) return undefined;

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

/** Whether the user has pressed Ctrl+C, the name is taken, or the function lacks a package or a file, which have their own hints. */
function hasKnownCause({ reason = '' }: StackEvent): boolean {
  if (reason === CREATION_CANCELLED || reason.includes(HAS_NO_MARK) || reason.includes(HOLDS_OBJECT)) return true;
  return findMissingPackage(reason) !== undefined || MISSING_FILE.test(reason);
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
