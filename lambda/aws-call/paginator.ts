/**
 * Reads the further pages of a lookup with the SDK's paginator, which knows where each action has its token.
 *
 * @see `createPaginator` in https://www.npmjs.com/package/@smithy/core
 */
import { findPageFlag } from './pages';
import { decodePolicies } from './policies';
import { expectFound, loadService, type Client } from './sdk';
import { describeCall, prepareInput, withClient, type Run } from './send';
import type { SentCall } from '../../src/wire/aws-call';
import { LAST_ATTEMPT_MS } from '../shared/denied';
import { toRecord } from '../shared/values';

/** Pages can be empty, so the size of the outputs does not bound their number. */
const MAX_PAGES = 100;

/** It has neither entries nor a token, so it ends the list. */
const EMPTY_PAGE = {};

/**
 * Yields the pages after the first, as outputs read them.
 *
 * @param path that of an output, which shows where a nested flag is
 * @throws if it cannot reach the last page
 */
export async function* readFurtherPages(
  call: SentCall,
  firstPage: unknown,
  path: string,
  run: Run,
): AsyncGenerator<unknown> {
  const service = loadService(call.service);
  const paginate = service.findPaginator(call.action);
  if (paginate === undefined) {
    throw new Error('The AWS SDK has no paginator for this action. Raise its page size, or write a handler.');
  }

  const command = expectFound(service.findCommand(call.action), describeCall(call));
  const input = prepareInput(command, call, run);
  const clientClass = expectFound(service.findClient(), `a client of ${service.name}`);
  // The paginator accepts only an instance of the service's client, and uses only its `send`.
  const client: unknown = Object.setPrototypeOf({ send: createSender(call, firstPage, run) }, clientClass.prototype);

  let page: unknown;
  for await (page of paginate({ client }, input)) {
    if (page !== firstPage) yield decodePolicies(call, page);
    // The paginator ignores flags, although S3's ListParts has a token on its last page, too.
    if (findPageFlag(page, path)?.isSet === false) return;
  }

  const flag = findPageFlag(page, path);
  if (flag?.isSet) throw new Error(`${flag.name} is set, but the response has no token. Filter the call.`);
}

/** Sends each page as a call of its own, so that a retry does not start the list again. */
function createSender(call: SentCall, firstPage: unknown, run: Run): Client['send'] {
  // An ignored error would pass for the end of the list.
  const strictCall: SentCall = { ...call, ignoreErrorCodesMatching: undefined };
  const inputs = new Set<string>();

  return async (command) => {
    // The paginator's own `stopOnSameToken` misses a repeated token that is an object, as DynamoDB's are.
    const input = JSON.stringify(toRecord(command).input);
    if (inputs.has(input)) return EMPTY_PAGE;
    inputs.add(input);

    // The paginator starts with the call that has already been sent.
    if (inputs.size === 1) return firstPage;
    if (inputs.size > MAX_PAGES) {
      throw new Error(`The list has more than ${MAX_PAGES} pages. Raise the call's page size, or write a handler.`);
    }
    // A timeout would also fail a rollback.
    if (run.now() > run.deadline.getTime() - LAST_ATTEMPT_MS) {
      throw new Error('No time is left for another page. Raise the timeout, or filter the call.');
    }

    return withClient(strictCall, run, async (client) => client.send(command, { abortSignal: run.signal }));
  };
}
