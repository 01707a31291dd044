/**
 * Keeps a rollback from deleting a thing that existed before the deployment.
 *
 * A creation that ignores "already exists" adopts the thing that has the name. CloudFormation rolls it back with the
 * same Delete as any other, and the physical ID cannot show the difference: a creation that is sent again would get
 * another ID, and CloudFormation would then delete the first. So only this execution environment knows.
 *
 * | the thing's origin | `onDelete` runs                                                          |
 * |--------------------|--------------------------------------------------------------------------|
 * | created            | always, and CloudFormation is not asked                                  |
 * | adopted            | only if CloudFormation reports that the resource is removed or replaced  |
 * | unknown            | unless CloudFormation reports the rollback of an update                  |
 *
 * In the last case, the rollback of a stack's creation still runs `onDelete`. Other resources may not be deletable
 * without it, which would fail that rollback. After an update, CloudFormation only skips such resources
 * (https://repost.aws/knowledge-center/cloudformation-stack-cleanup-stuck).
 */
import { listFailedEntries, mayAcceptEntries } from './failed-entries';
import type { Run } from './send';
import { deletesById, findCreation } from './update/change';
import type { SentCalls, SentCreate } from '../../src/wire/aws-call';
import type { PhysicalResourceRequest, ResourceRequest } from '../runtime';
import {
  createStackQuery,
  preferLocalStacks,
  readRootPhase,
  readStackPhase,
  type StackPhase,
} from '../shared/stack-phase';

type Origin = 'created' | 'adopted' | 'unknown';

export class Adoptions {
  readonly #origins = new Map<string, Origin>();

  /**
   * @param id the runtime's ID of the thing
   * @param response that of the call that gave the resource this ID; undefined if its error was ignored
   */
  record(request: ResourceRequest, id: string, call: SentCreate, response: unknown): void {
    // A failed entry that the call accepts may report that its thing has existed before.
    const isAdopted = response === undefined || listFailedEntries(call, response).length > 0;
    this.#origins.set(toKey(request, id), isAdopted ? 'adopted' : 'created');
  }

  /** Whether a Delete must leave the thing alone. The log then names it. */
  async mustKeep(request: PhysicalResourceRequest, calls: SentCalls, run: Run): Promise<boolean> {
    const creation = findCreation(calls);
    if (creation === undefined || calls.delete === undefined || isSurelyOwn(calls, creation)) return false;

    const mayAdopt = creation.ignoreErrorCodesMatching !== undefined || mayAcceptEntries(creation);
    const origin = this.#origins.get(toKey(request, request.physicalResourceId)) ?? (mayAdopt ? 'unknown' : 'created');
    if (origin === 'created') return false;

    const phase = await tryToReadPhase(request, run);
    const isRemoval = phase === 'deleting' || phase === 'cleaning-up';
    if (origin === 'adopted' ? isRemoval : phase !== 'cleaning-up-rollback') return false;

    const cause =
      origin === 'adopted'
        ? 'was not created by this resource: its call has failed with an error that it ignores.'
        : 'may have existed before this resource, whose creation accepts errors. If it did not, it is orphaned. ' +
          'If no other owner can have its name, set deleteUnknown.';
    run.log.warn(`onDelete was skipped, because "${run.id}" ${cause}`);
    return true;
  }
}

/** Whether the thing cannot be another owner's: the app declares that, or the service or the runtime chose its name. */
export function isSurelyOwn(calls: SentCalls, creation: SentCreate): boolean {
  return calls.deleteUnknown === true || (deletesById(calls) && creation.physicalResourceId === undefined);
}

const toKey = ({ stackId, logicalResourceId }: ResourceRequest, id: string): string =>
  JSON.stringify([stackId, logicalResourceId, id]);

async function tryToReadPhase({ stackId }: ResourceRequest, run: Run): Promise<StackPhase | undefined> {
  try {
    const query = preferLocalStacks(createStackQuery({ ...run, stackId }, run));
    const phase = await readStackPhase(query);
    // The rollback of a root stack deletes a new nested stack.
    return phase === 'deleting' ? await readRootPhase(query) : phase;
  } catch (error) {
    run.log.warn(
      'Cannot determine whether this Delete is part of a rollback. Let the function call cloudformation:DescribeStacks.',
      { error },
    );
    return undefined;
  }
}
