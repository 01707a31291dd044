/** The hint at the end of a command whose functions ran with their roles, if the emulator has denied a call. */
import { StackEvent } from '../../cloudformation/events/stack-event';

/** The response to a HEAD request has no body, so the AWS SDKs report only its status. */
const DENIAL = /is not authorized to|AccessDenied|\bForbidden\b|\b403\b/;

/** A Delete that is denied in a cleanup does not fail the stack, so this reads every event. */
export function findDenialHint(events: readonly StackEvent[]): string | undefined {
  const isDenied = events.some(({ status, reason = '' }) => status.endsWith('_FAILED') && DENIAL.test(reason));
  if (!isDenied) return undefined;
  return (
    'The emulator enforces permissions, and can be wrong about them. If the grant is right, or the stack is stuck ' +
    'without it, add --env AWS_ACCESS_KEY_ID=test, which turns enforcement off for one command.'
  );
}
