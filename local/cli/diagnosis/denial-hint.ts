/** The hint at the end of a command whose functions ran with their roles, if the emulator has denied a call. */
import { StackEvent } from '../../cloudformation/events/stack-event';

/** The response to a HEAD request has no body, so the AWS SDKs report only its status. */
const DENIAL = /is not authorized to|AccessDenied|\bForbidden\b|\b403\b/;

const DENIED_ACTION = /is not authorized to perform: ([\w-]+:\w+)/;

const ADVICE =
  'The emulator enforces permissions, and can be wrong about them. If the grant is right, or the stack is stuck ' +
  'without it, add --env AWS_ACCESS_KEY_ID=test, which turns enforcement off for one command.';

/** Returns the action, if a line of a function's log reports that it was denied. */
export function parseDeniedAction(line: string): string | undefined {
  return DENIED_ACTION.exec(line)?.[1];
}

/**
 * @param events a Delete that is denied in a cleanup does not fail the stack, so these are all of the command
 * @param loggedActions the denied actions in the functions' logs, because the reason of `cfn-response` has no cause
 */
export function findDenialHint(events: readonly StackEvent[], loggedActions: ReadonlySet<string>): string | undefined {
  const failures = events.filter(({ status }) => status.endsWith('_FAILED'));
  if (failures.some(({ reason = '' }) => DENIAL.test(reason))) return ADVICE;
  if (failures.length === 0 || loggedActions.size === 0) return undefined;
  return `The functions' logs report a denial of ${[...loggedActions].join(', ')}. ${ADVICE}`;
}
