/** The hint that offers `--stand-in` after the Create of a custom resource has failed a deployment. */
import { reportsConflict } from '../../../lambda/shared/conflict';
import { hasHandler, StackEvent } from '../../cloudformation/events/stack-event';
import { CREATION_CANCELLED } from '../../cloudformation/protocol/messages';
import { ChosenStandInSettings } from '../../cloudformation/resources/custom-stand-ins';
import { StackResult } from '../../cloudformation/stack/descriptions';

export interface StandInHintOptions {
  readonly settings?: ChosenStandInSettings;
}

export function findStandInHint({ events }: StackResult, { settings = {} }: StandInHintOptions): string | undefined {
  const { standIns = [], strict } = settings;
  const first = events.find(({ status }) => status === 'CREATE_FAILED' || status === 'UPDATE_FAILED');
  if (strict === true || first === undefined || !isFailedCreate(first)) return undefined;
  // A name that is taken would be taken on AWS, too.
  if (first.reason === CREATION_CANCELLED || reportsConflict(first.reason ?? '')) return undefined;

  // The next deployment would repeat the Deletes that have failed, and fail for the same resources again.
  const logicalIds = new Set([...standIns, first.logicalId, ...listUndeleted(events)]);
  const options = [...logicalIds].map((id) => `--stand-in ${id}`).join(' ');
  return `If ${first.logicalId} cannot work locally, deploy with ${options}.`;
}

/** Without a physical ID, the resource has failed before its request, such as for a missing export. */
function isFailedCreate({ type, status, physicalId }: StackEvent): boolean {
  return hasHandler(type) && status === 'CREATE_FAILED' && physicalId !== undefined;
}

/** Lists the custom resources whose Create and Delete have both failed. */
function listUndeleted(events: readonly StackEvent[]): readonly string[] {
  const failedDeletes = events.filter(({ status }) => status === 'DELETE_FAILED');
  return events
    .filter(isFailedCreate)
    .map(({ logicalId }) => logicalId)
    .filter((id) => failedDeletes.some(({ logicalId }) => logicalId === id));
}
