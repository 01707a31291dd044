/**
 * Remembers the Updates whose call the service has rejected, so that their rollback need not succeed with the same
 * faulty `onUpdate`. A rollback that reaches another execution environment has no such help.
 */
import type { Change } from './change';
import { canonicalJson, sha256 } from '../../../src/wire/hash';
import { readStatus } from '../../shared/denied';
import { toRecord } from '../../shared/values';

export class RejectedCalls {
  /** The digest of each resource's last Update, if that was rejected. */
  readonly #updates = new Map<string, string>();

  /** Only a client error shows that nothing has changed. */
  record(resource: string, change: Change, error: unknown): void {
    const status = readStatus(toRecord(error).cause);
    if (status >= 400 && status < 500) this.#updates.set(resource, digest(change));
  }

  /** Forgets the resource's last Update, and returns whether it was rejected and this one reverses it. */
  takeReversal(resource: string, { calls, before, ...others }: Change): boolean {
    const last = this.#updates.get(resource);
    this.#updates.delete(resource);
    return last !== undefined && last === digest({ ...others, calls: before, before: calls });
  }
}

const digest = ({ id, before, calls }: Change): string => sha256(canonicalJson([id, before, calls]));
