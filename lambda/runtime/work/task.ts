/** A request to be worked on, and what its properties mean for the author's methods and for the thing. */
import { readBy, replaceOnOf, type HandlerDefinition } from './kind';
import type { Issue } from '../../../src/contract';
import { formatIssue } from '../../../src/contract/issues';
import { asGiven } from '../../../src/contract/validate';
import { sha256 } from '../../../src/wire/hash';
import { authorsProperties, restoredProperties } from '../../../src/wire/property-types';
import type { WaitingTime } from '../../shared/protocol/deadline';
import type { CustomResourceRequest } from '../../shared/protocol/request';
import type { Secrets } from '../../shared/secrets';
import { isNonEmptyString } from '../../shared/values';
import { changedNames, differencesOf, identityOf, type Difference, type Identity } from '../things/identity';
import type { Logger, ResourceRequest } from '../types';
import type { LastUpdates } from '../update/last-updates';

export interface RequestContext {
  readonly request: CustomResourceRequest;
  readonly kind: HandlerDefinition;
  readonly log: Logger;
  /** What the log and reasons must not show. Secret outputs are added to it. */
  readonly secrets: Secrets;
  /** Aborted when the methods have to stop. */
  readonly signal: AbortSignal;
  /** When the methods must have finished. */
  readonly deadline: Date;
  readonly waitingTime: WaitingTime;
  readonly lambdaContext: unknown;
  readonly lastUpdates: LastUpdates;
  now(): number;
}

/** What a task is about. */
export interface ResolvedProperties {
  /** What every method gets. */
  readonly methodRequest: ResourceRequest;
  /** What tells the thing with the new properties from other things. */
  readonly wanted: Identity;
  /** The same for the old properties. */
  readonly before: Identity;
  /** The properties in `replaceOn` that an Update changes. */
  readonly differences: readonly Difference[];
  /** Set if the contract rejects the new properties: the error message. */
  readonly validationError?: string;
}

/** Client tokens of AWS APIs have at least 32 characters, and often at most 64. */
const TOKEN_LENGTH = 32;

export async function subjectOf(task: RequestContext): Promise<ResolvedProperties> {
  const { request, kind, signal, deadline, waitingTime, log, lambdaContext } = task;
  const { RequestType, RequestId, StackId, LogicalResourceId, ResourceType, ResponseURL } = request;
  const { ResourceProperties: sent, OldResourceProperties: oldSent } = request;
  const isUpdate = RequestType === 'Update';
  const replaceOn = replaceOnOf(kind);
  const properties = await readBy(kind, restoredProperties(sent));
  const oldProperties = isUpdate ? await readBy(kind, restoredProperties(oldSent)) : asGiven({});
  const wanted = identityOf(request, { sent, properties }, replaceOn);
  const before = identityOf(request, { sent: oldSent, properties: oldProperties }, replaceOn);
  // A retried deployment has the same RequestId (https://github.com/aws/aws-cdk/issues/35957) and another
  // ResponseURL. With the same token, a service would repeat the failure of the first try.
  const tokenSource = [StackId, RequestId, LogicalResourceId, ResponseURL].join('|');
  const owner = `${StackId}/${LogicalResourceId}`;
  const methodRequest = {
    requestType: RequestType,
    requestId: RequestId,
    stackId: StackId,
    logicalResourceId: LogicalResourceId,
    resourceType: ResourceType,
    properties: properties.valid,
    oldProperties: oldProperties.valid,
    changed: isUpdate ? changedNames(properties, oldProperties) : [],
    issues: [...properties.issues, ...oldProperties.issues],
    defaultPhysicalResourceId: wanted.defaultId,
    owner,
    owns: (mark: unknown) => isNonEmptyString(mark) && withoutStackUuid(mark) === withoutStackUuid(owner),
    idempotencyToken: sha256(tokenSource).slice(0, TOKEN_LENGTH),
    sentAt: new Date(waitingTime.sentAt),
    signal,
    deadline,
    log,
    lambdaContext,
    // `create` and `update` get another one.
    setPhysicalResourceId: () => {},
    rawProperties: authorsProperties(sent),
    rawOldProperties: authorsProperties(oldSent),
  };
  const differences = differencesOf(properties, oldProperties, replaceOn);
  const validationError = describeIssues(request, properties.issues);
  return { methodRequest, wanted, before, differences, validationError };
}

/** A provider of another stack keeps its new code when that stack is rolled back. */
const FIX_OF_A_ROLLBACK =
  'If this is a rollback, deploy the provider with a contract that takes them, ' + 'and continue it';

function describeIssues(request: CustomResourceRequest, issues: readonly Issue[]): string | undefined {
  if (issues.length === 0) return undefined;
  const fix = request.RequestType === 'Update' ? `. ${FIX_OF_A_ROLLBACK}` : '';
  const faults = issues.map(formatIssue).join('; ');
  return `properties of ${request.ResourceType} do not fit its contract: ${faults}${fix}`;
}

/**
 * Makes `…stack/shop/<uuid>/User` to `…stack/shop/User`.
 *
 * Two stacks of one name never exist at once, so a mark of an earlier one belongs to this resource.
 */
function withoutStackUuid(owner: string): string {
  return owner.replace(/[^/]+[/](?=[^/]+$)/, '');
}
