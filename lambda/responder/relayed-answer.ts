/** Makes the answer out of what a relayed function returned. The function may be in any language. */
import { placeOf, type InvocationRecord } from './record';
import {
  type PlaceholderId,
  parsePlaceholderId,
  ID_SEPARATOR,
  MAX_PHYSICAL_ID_BYTES,
  NOTHING_MADE,
  UNKNOWN,
} from '../../src/wire';
import { defaultIdOf } from '../../src/wire/default-id';
import { fixForMembers, OF_RELAYED_FUNCTIONS } from '../shared/member-names';
import { flatten } from '../shared/protocol/flatten';
import { expectRequest, type ReceivedRequest } from '../shared/protocol/request';
import { failed, pending, succeeded, type Response } from '../shared/protocol/response';
import { formatError, failWith } from '../shared/reason';
import { Secrets } from '../shared/secrets';
import { countJsonBytes, isRecord, isNonEmptyString, toRecord, typeName } from '../shared/values';

const EXPECTED = 'the function must return ' + '{ PhysicalResourceId, Data, NoEcho } or { Status: "FAILED", Reason }';

/** Lambda's records hold at least 256 KB. Half is for the request, half for the result. */
const MAX_RETURNED_BYTES = 131_072;

/** Functions that once answered CloudFormation themselves return these, too. They have no effect. */
const REPEATED = ['RequestId', 'StackId', 'LogicalResourceId'];

const KNOWN = ['PhysicalResourceId', 'Data', 'NoEcho', 'Status', 'Reason', 'Pending', ...REPEATED];

export function relayedAnswer(record: InvocationRecord): Response {
  const { request, result } = record;
  try {
    expectRequest(request);
    return request.RequestType === 'Delete' ? deleted(request, result) : returned(request, result);
  } catch (error) {
    const secrets = new Secrets();
    secrets.addUrl(request.ResponseURL);
    const { physicalId, leftBehind } = whatIsLeft(request, result);
    const message = formatError(error) + leftBehind;
    return failed({ request, physicalId, message, place: placeOf(record), secrets });
  }
}

/** What a function returns for a Delete does not count, unless the Delete has failed or is pending. */
function deleted(request: ReceivedRequest, result: unknown): Response {
  const { PhysicalResourceId } = request;
  const { Pending } = toRecord(result);
  refuseFailure(result);
  if (!isNothing(Pending)) return pending(request, { PhysicalResourceId, Pending, Existed: true });
  return succeeded({ request, physicalId: PhysicalResourceId });
}

function returned(request: ReceivedRequest, result: unknown): Response {
  refuseFailure(result);
  checkResult(result);
  const { PhysicalResourceId: id, Data, NoEcho, Pending } = toRecord(result);
  const noEcho = NoEcho ?? false;
  if (typeof noEcho !== 'boolean') failWith(`NoEcho must be true or false, got ${JSON.stringify(NoEcho)}`);
  const physicalId = isNothing(id) ? idWhenNoneIsReturned(request) : checkedId(id, request);
  if (!isNothing(Pending)) {
    const Existed = physicalId === request.PhysicalResourceId;
    return pending(request, { PhysicalResourceId: physicalId, Pending, Existed });
  }
  return succeeded({ request, physicalId, noEcho, data: isNothing(Data) ? undefined : flatten(Data) });
}

/** Some languages write null for a member that is left out. */
function isNothing(value: unknown): boolean {
  return value === undefined || value === null;
}

function refuseFailure(result: unknown): void {
  const { Status = 'SUCCESS', Reason } = toRecord(result);
  if (Status !== 'FAILED') return;
  failWith(isNonEmptyString(Reason) ? Reason : 'the function returned the Status FAILED without a Reason');
}

/**
 * @throws for anything but an object of known members, or `null`, which Lambda reports for a function that
 * returns nothing
 */
function checkResult(result: unknown): void {
  if (result === undefined) failWith(`${EXPECTED}, got more than Lambda passes on: return less`);
  const bytes = countJsonBytes(result);
  if (bytes >= MAX_RETURNED_BYTES) {
    failWith(`the function must return less than ${MAX_RETURNED_BYTES} bytes, got ${bytes}`);
  }
  if (result !== null && !isRecord(result)) {
    failWith(`${EXPECTED}, got ${Array.isArray(result) ? '' : 'a '}${typeName(result)}`);
  }
  const { Status = 'SUCCESS', ...members } = toRecord(result);
  const unknown = Object.keys(members).filter((name) => !KNOWN.includes(name));
  if (unknown.length > 0) {
    failWith(`${EXPECTED}, got ${unknown.join(', ')}; ${fixForMembers(unknown, OF_RELAYED_FUNCTIONS)}`);
  }
  if (Status === 'SUCCESS' || Status === null) return;
  failWith(`Status must be "SUCCESS" or "FAILED", got ${JSON.stringify(Status)}`);
}

/** @throws for an id that CloudFormation or this package cannot use */
function checkedId(id: unknown, request: ReceivedRequest): string {
  const text = JSON.stringify(id);
  if (!isNonEmptyString(id)) failWith(`PhysicalResourceId must be a text, got ${text}`);
  if (id === request.PhysicalResourceId) return id;
  if (Buffer.byteLength(id) > MAX_PHYSICAL_ID_BYTES) {
    failWith(`PhysicalResourceId must be at most ${MAX_PHYSICAL_ID_BYTES} bytes, got ${text}`);
  }
  // `ref` of the construct ends at the separator, because ids of the runtime hold more after it.
  if (id.includes(ID_SEPARATOR)) failWith(`PhysicalResourceId must not hold "${ID_SEPARATOR}", got ${text}`);
  if (fateIn(id, request) !== undefined) {
    failWith(`PhysicalResourceId must not be of the form of a failed Create's, got ${text}`);
  }
  return id;
}

function idWhenNoneIsReturned(request: ReceivedRequest): string {
  const { PhysicalResourceId: own, poll, StackId, LogicalResourceId } = request;
  if (poll) return poll.PhysicalResourceId;
  // After a failed Create there is no thing. An Update that succeeds has made it.
  if (own !== '' && fateIn(own, request) === undefined) return own;
  return defaultIdOf({ stackId: StackId, logicalId: LogicalResourceId }, {});
}

interface Left {
  /** The id in the answer. */
  readonly physicalId: string;
  /** Names a thing that nobody will delete. */
  readonly leftBehind: string;
}

/** What exists after a failure. */
function whatIsLeft(request: ReceivedRequest, result: unknown): Left {
  const { PhysicalResourceId: own, RequestType, poll } = request;
  const begun = poll?.Existed === false ? poll.PhysicalResourceId : undefined;
  const made = idIn(result, request) ?? begun;
  if (own === '') return { physicalId: made ?? fateOfCreate(request, result), leftBehind: '' };
  const isLeftBehind = RequestType !== 'Delete' && made !== undefined && made !== own;
  return { physicalId: own, leftBehind: isLeftBehind ? `; "${made}" may be left behind` : '' };
}

/** The id that the function returned, if CloudFormation can use it. A number counts as its text. */
function idIn(result: unknown, request: ReceivedRequest): string | undefined {
  const { PhysicalResourceId: returnedId } = toRecord(result);
  const id = typeof returnedId === 'number' ? String(returnedId) : returnedId;
  if (!isNonEmptyString(id) || Buffer.byteLength(id) > MAX_PHYSICAL_ID_BYTES) return undefined;
  return fateIn(id, request) === undefined ? id : undefined;
}

/**
 * The id after a failed Create that has no other one. A function that fails without an id has made nothing.
 */
function fateOfCreate(request: ReceivedRequest, result: unknown): string {
  const { PhysicalResourceId: id = null, Status } = toRecord(result);
  if (id !== null || result === undefined) return UNKNOWN;
  return Status === 'FAILED' && request.poll === undefined ? NOTHING_MADE : idWhenNoneIsReturned(request);
}

/** What an id says if a failed Create left it. */
function fateIn(id: string, { StackId, LogicalResourceId }: ReceivedRequest): PlaceholderId | undefined {
  return parsePlaceholderId(id, StackId, LogicalResourceId);
}
