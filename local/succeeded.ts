import { stripBoilerplate } from './cloudformation/protocol/messages';
import { StackResult } from './cloudformation/stack/descriptions';
import { LocalResourceResult } from './in-process/result';

/**
 * Returns the result if the operation succeeded, and otherwise throws, so that a failing test shows the reason.
 *
 *     const created = succeeded(await user.create({ name: 'bob' }));
 *
 * @throws if the operation failed. The message has the reason, and `cause` is the error that the handler threw.
 */
export function succeeded<Result extends LocalResourceResult | StackResult>(result: Result): Result {
  // Without type checks, as in JavaScript and some test runners, a promise would pass for a success.
  if ('then' in result) {
    throw new Error('succeeded() received a promise instead of a result. Write succeeded(await …).');
  }

  if ('requestType' in result) {
    const { requestType, status, reason, error: cause } = result;
    if (status === 'FAILED') throw new Error(`${requestType} failed: ${stripBoilerplate(reason ?? '')}`, { cause });
  } else if (result.failed) {
    throw new Error(`${result.stackName}: ${result.status}, failed: ${stripBoilerplate(result.reason ?? '')}`);
  }
  return result;
}
