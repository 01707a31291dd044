/**
 * Decides whether a failure only warns, so that a rollback can complete. The deployment that is rolled back has usually
 * failed for the same reason. Any other failure stands, because success could hide a change that is still in effect.
 *
 * | what has failed                                  | is forgiven in         | then the Update                       |
 * |--------------------------------------------------|------------------------|---------------------------------------|
 * | the call, and it reverses one that was rejected  | that reversal          | skips the call (../methods.ts)        |
 * | the call, because the thing is gone              | a reported rollback    | the same                              |
 * | any step of a gate                               | a reported rollback    | keeps its last success (gates.ts)     |
 * | the request of a resource with only `onRead`     | a probable rollback    | has no outputs (../lookups.ts)        |
 * | a part of the response, such as a list output    | a probable rollback    | goes on with the rest                 |
 */
import { isGate, onlyReads } from './change';
import { ASK, isProbableRollback, type Ask, type Facts } from './facts';
import type { Rejection } from './rejected-calls';
import type { Table } from '../../shared/rules';

export interface FailedWork {
  /** From the inside out. A failure that is not forgiven also fails the work around it. */
  readonly failed: 'part-of-response' | 'call' | 'step' | 'request';
  /** The service has reported that the thing does not exist. */
  readonly isNotFound?: boolean;
  /** Set if this Update reverses one whose call the service has rejected. */
  readonly reversed?: Rejection;
}

export const FAIL_OR_FORGIVE: Table<Facts & FailedWork, 'fail' | 'forgive' | Ask> = {
  rules: [
    {
      // The thing has never changed, and `onUpdate` has a fault in both directions, such as a missing permission.
      name: 'undoes-rejected-call',
      decide: (facts) => (facts.reversed?.wasRollingBack ? inReportedRollback(facts) : facts.reversed && 'forgive'),
    },
    {
      // There is nothing to restore.
      name: 'missing-in-rollback',
      decide: (facts) => (facts.isNotFound ? inReportedRollback(facts) : undefined),
    },
    {
      // The execution environment's note can take a retry for a rollback, which would then pass the gate.
      name: 'gate-in-rollback',
      decide: (facts) => (facts.failed === 'step' && isGate(facts) ? inReportedRollback(facts) : undefined),
    },
    {
      // A rollback cannot bring back a lookup's source. Any error counts, because services report a missing source in
      // many ways, such as a denial, an invalid parameter or an empty list.
      name: 'lookup-in-rollback',
      decide: (facts) => {
        const isLookup = facts.calls.read !== undefined && onlyReads(facts.calls);
        return facts.failed === 'request' && isLookup ? inProbableRollback(facts) : undefined;
      },
    },
    {
      name: 'part-in-rollback',
      decide: (facts) => (facts.failed === 'part-of-response' ? inProbableRollback(facts) : undefined),
    },
  ],
  otherwise: { name: 'failure-stands', decide: () => 'fail' },
};

function inReportedRollback({ direction }: Facts): 'forgive' | Ask | undefined {
  if (direction === undefined) return ASK;
  return direction === 'rollback' ? 'forgive' : undefined;
}

function inProbableRollback(facts: Facts): 'forgive' | Ask | undefined {
  if (facts.direction === undefined) return ASK;
  return isProbableRollback(facts) ? 'forgive' : undefined;
}
