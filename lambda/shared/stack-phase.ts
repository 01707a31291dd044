/**
 * Asks CloudFormation what it is doing with a stack, and what the stack contains. A request does not show whether it is
 * a rollback, or whether it follows a deployment that failed without one.
 *
 * Only the ready-made resources and the guard against renames ask. Each function throws if CloudFormation is denied or
 * unreachable, and its caller decides what is safe without the response.
 */
import type {
  CloudFormation,
  Stack,
  StackEvent,
  StackResourceSummary,
  StackStatus,
} from '@aws-sdk/client-cloudformation';
import { LAST_ATTEMPT_MS, matches, readStatus, retryWhileDenied, type Retrying } from './denied';
import { retry } from './retry';
import { rereadWhileStale } from './stale-status';
import { LOCAL_STACKS_VARIABLE, LOCAL_STATUS_REASON } from '../../src/wire/deploy-task';

export type StackPhase =
  /** Resources are created or updated. */
  | 'deploying'
  /** A deployment has succeeded, and what it replaced or removed is deleted. */
  | 'cleaning-up'
  /** Resources are updated back to their former properties. */
  | 'rolling-back'
  /** A rollback has succeeded, and what the failed deployment created is deleted. */
  | 'cleaning-up-rollback'
  /** The stack's creation has failed, so all of its resources are deleted. */
  | 'rolling-back-creation'
  /** The stack is deleted with all of its resources. */
  | 'deleting'
  /** Nothing is left to roll back or to clean up. */
  | 'stable'
  /** A deployment has failed without a rollback, and the next one continues it. */
  | 'paused'
  /** The stack has been deleted, has never been created, or is stuck in a rollback or a deletion. */
  | 'stopped';

/** @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/view-stack-events.html */
const PHASES = new Map<string | undefined, StackPhase>(
  Object.entries({
    REVIEW_IN_PROGRESS: 'deploying',
    CREATE_IN_PROGRESS: 'deploying',
    UPDATE_IN_PROGRESS: 'deploying',
    IMPORT_IN_PROGRESS: 'deploying',
    UPDATE_COMPLETE_CLEANUP_IN_PROGRESS: 'cleaning-up',
    UPDATE_ROLLBACK_IN_PROGRESS: 'rolling-back',
    IMPORT_ROLLBACK_IN_PROGRESS: 'rolling-back',
    UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS: 'cleaning-up-rollback',
    ROLLBACK_IN_PROGRESS: 'rolling-back-creation',
    DELETE_IN_PROGRESS: 'deleting',
    CREATE_COMPLETE: 'stable',
    UPDATE_COMPLETE: 'stable',
    IMPORT_COMPLETE: 'stable',
    UPDATE_ROLLBACK_COMPLETE: 'stable',
    IMPORT_ROLLBACK_COMPLETE: 'stable',
    CREATE_FAILED: 'paused',
    UPDATE_FAILED: 'paused',
    ROLLBACK_COMPLETE: 'stopped',
    ROLLBACK_FAILED: 'stopped',
    UPDATE_ROLLBACK_FAILED: 'stopped',
    IMPORT_ROLLBACK_FAILED: 'stopped',
    DELETE_COMPLETE: 'stopped',
    DELETE_FAILED: 'stopped',
  } satisfies Record<StackStatus, StackPhase>),
);

/** Returns undefined for a status that CloudFormation has added since. */
export const findPhase = (status: string | undefined): StackPhase | undefined => PHASES.get(status);

/** Whether the phase is part of any kind of rollback. */
export const isRollbackPhase = (phase: StackPhase): boolean =>
  phase === 'rolling-back' || phase === 'cleaning-up-rollback' || phase === 'rolling-back-creation';

/** The stack to ask about, and the request whose time and log the query uses. */
export interface StackQuery extends Retrying {
  readonly stackId: string;
  /** Shows which statuses may be stale. */
  readonly requestType: string;
  /** @default - the SDK's endpoint for CloudFormation */
  readonly endpoint?: string;
  /** When to stop retrying a denial. @default - when a new permission must have propagated */
  readonly deniedUntil?: number;
}

export async function readStackPhase(query: StackQuery): Promise<StackPhase> {
  return parsePhase((await describeStack(query))?.StackStatus);
}

function parsePhase(status: string | undefined): StackPhase {
  const phase = findPhase(status);
  if (phase === undefined) throw new Error(`CloudFormation reports the unknown stack status ${status}.`);
  return phase;
}

/** Like `readStackPhase`, for the outermost stack. A nested stack is also deleted in an update of its parent. */
export async function readRootPhase(query: StackQuery): Promise<StackPhase> {
  return parsePhase((await describeRoot(query))?.StackStatus);
}

/** At the start of a rollback, the status may still be that of the deployment. So any other is read again. */
export async function isRollingBack(query: StackQuery): Promise<boolean> {
  const isRollback = (stack?: Stack): boolean => findPhase(stack?.StackStatus) === 'rolling-back';
  const isDoubtful = (stack?: Stack): boolean => !isRollback(stack) && stack?.StackStatusReason !== LOCAL_STATUS_REASON;
  return isRollback(await rereadWhileStale(async () => describeStack(query), isDoubtful, query));
}

/** Like `readRootPhase` for a Delete, but reports a status that neither an update nor a deletion has. */
export async function readRootPhaseOfDelete(query: StackQuery): Promise<StackPhase | 'stale'> {
  const root = await describeRoot(query);
  return mayBeStale(root, 'Delete') && !isUpdating(root) ? 'stale' : parsePhase(root?.StackStatus);
}

async function describeRoot(query: StackQuery): Promise<Stack | undefined> {
  const stack = await describeStack(query);
  const root = stack?.RootId ? await describeStack({ ...query, stackId: stack.RootId }) : stack;
  // When the deletion of a root stack has failed or has retained them, people delete its nested stacks themselves.
  return /^(?:DELETE|ROLLBACK)_(?:FAILED|COMPLETE)$/.test(String(root?.StackStatus)) ? stack : root;
}

/** An update, its rollback, or the cleanup of either. The deletion of a stack directly follows none of them. */
const isUpdating = (stack: Stack | undefined): boolean => /^UPDATE_\w*IN_PROGRESS$/.test(String(stack?.StackStatus));

/** Whether CloudFormation does not wait for resources to be ready. An AWS SDK from before that mode returns false. */
export async function isExpressMode(query: StackQuery): Promise<boolean> {
  return (await describeStack(query))?.DeploymentConfig?.Mode === 'EXPRESS';
}

/** Returns when the root stack was last stable, in milliseconds, or 0 if it never was. */
export async function readLastStableTime(query: StackQuery): Promise<number> {
  // A nested stack reports success while its parent can still roll it back.
  const stackId = (await describeStack(query))?.RootId ?? query.stackId;
  const last = (await listRecentEvents({ ...query, stackId })).at(-1);
  return last !== undefined && isStable(last) ? (last.Timestamp?.getTime() ?? 0) : 0;
}

/** A request's time is in whole seconds, and may come from another clock than an event's. */
const CLOCK_MARGIN_MS = 2_000;

/** Whether the root stack was being updated at that time, and has then rolled back. False for a rollback's request. */
export async function wasRolledBack(query: StackQuery, sentAt: Date): Promise<boolean> {
  const stack = await describeStack(query);
  // A nested stack's rollback can begin before its root's, so this may be one of its requests.
  if (stack?.RootId !== undefined && findPhase(stack.StackStatus) === 'rolling-back') return false;

  const stackId = stack?.RootId ?? query.stackId;
  const isEarlier = (event: StackEvent): boolean =>
    isOfStack(event) && Number(event.Timestamp) <= sentAt.getTime() + CLOCK_MARGIN_MS;

  const [next, then] = (await listRecentEvents({ ...query, stackId }, isEarlier)).filter(isOfStack).slice(-2);
  return then?.ResourceStatus === 'UPDATE_IN_PROGRESS' && next?.ResourceStatus === 'UPDATE_ROLLBACK_IN_PROGRESS';
}

/**
 * Returns the logical ID of a bucket, if it is a resource of the stack. One that the current deployment has replaced,
 * or whose creation it rolls back, may be found only in the events.
 */
export async function findBucketInStack(query: StackQuery, bucketName: string): Promise<string | undefined> {
  const isBucket = ({ ResourceType, PhysicalResourceId }: Partial<StackEvent>): boolean =>
    ResourceType === 'AWS::S3::Bucket' && PhysicalResourceId === bucketName;
  const bucket = (await listSummaries(query)).find(isBucket) ?? (await listRecentEvents(query)).find(isBucket);
  return bucket?.LogicalResourceId;
}

/** Whether the stack still lists this very bucket, and is not being deleted. */
export async function isBucketStaying(query: StackQuery, logicalId: string, bucketName: string): Promise<boolean> {
  const listed = (await listResources(query)).get(logicalId);
  return listed?.physicalId === bucketName && !listed.isLeaving && !(await isStackDeleting(query));
}

/** Reads the events, because the emptier of a stack's own bucket has no permission for `DescribeStacks`. */
export async function isStackDeleting(query: StackQuery): Promise<boolean> {
  const latest = (await listRecentEvents(query)).find(isOfStack);
  const phase = findPhase(latest?.ResourceStatus);
  return phase === 'deleting' || phase === 'rolling-back-creation';
}

/** A stack that may be deleting only the things that have left it in a deployment or a rollback. */
export interface Cleanup {
  /** False if the status is stale or cannot be read, so that the whole stack may be being deleted instead. */
  readonly isCertain: boolean;
  readonly isRollback: boolean;
  /** The values of the stack's parameters, by name. */
  readonly parameters: ReadonlyMap<string, string | undefined>;
}

/** The statuses of a stack that is being deleted, and those that only its deletion can follow with a Delete. */
const WITHOUT_CLEANUP = /^(?:CREATE_IN_PROGRESS$|DELETE_|ROLLBACK_)/;

/**
 * Returns undefined if no resource remains after a Delete. Every Delete of an `AwsCall` waits for this, so it gives up
 * after two attempts if the function has no route to CloudFormation.
 * With `asksRoot`, it also finds the rollback of an update that has added this nested stack.
 */
export async function findCleanup(query: StackQuery, asksRoot = false): Promise<Cleanup | undefined> {
  const stack = await describeStack(query, 2).catch(async (error: unknown) => {
    // A server error shows that there is a route, even if later attempts time out.
    if (readStatus(error) >= 500) return describeStack(query).catch(async () => Promise.reject(error));
    throw error;
  });

  const status = stack?.StackStatus;
  // The CLI's `check` and `invoke` send requests to a stable stack.
  const isLocalRequest = stack?.StackStatusReason === LOCAL_STATUS_REASON && !isUpdating(stack);
  if (status === undefined || isLocalRequest || WITHOUT_CLEANUP.test(status)) {
    if (!asksRoot || !stack?.RootId) return undefined;
    // This stack is being deleted, which an outage must not stop. Its own rollback can begin before its root's.
    const root = await findCleanup({ ...query, stackId: stack.RootId }).catch(() => undefined);
    const isRollback = root?.isRollback || status?.startsWith('ROLLBACK_');
    return root?.isCertain && isRollback ? { ...root, isRollback } : undefined;
  }

  const parameters = (stack?.Parameters ?? []).map(
    ({ ParameterKey = '', ParameterValue, ResolvedValue }) => [ParameterKey, ResolvedValue ?? ParameterValue] as const,
  );
  return { isCertain: isUpdating(stack), isRollback: status.includes('ROLLBACK'), parameters: new Map(parameters) };
}

export interface ListedResource {
  readonly physicalId?: string;
  /** Whether its deletion has begun. */
  readonly isLeaving: boolean;
}

/**
 * Returns the stack's resources by logical ID. In a cleanup, that includes those that are about to be deleted
 * (https://repost.aws/knowledge-center/cloudformation-stack-cleanup-stuck).
 */
export async function listResources(query: StackQuery): Promise<ReadonlyMap<string, ListedResource>> {
  return new Map(
    (await listSummaries(query)).map(({ LogicalResourceId = '', PhysicalResourceId, ResourceStatus = '' }) => [
      LogicalResourceId,
      { physicalId: PhysicalResourceId, isLeaving: ResourceStatus.startsWith('DELETE_') },
    ]),
  );
}

export async function readTemplateBody(query: StackQuery): Promise<string> {
  const input = { StackName: query.stackId, TemplateStage: 'Processed' } as const;
  const { TemplateBody = '' } = await ask(query, async (client, options) => client.getTemplate(input, options));
  return TemplateBody;
}

async function describeStack(query: StackQuery, maxAttempts?: number): Promise<Stack | undefined> {
  const input = { StackName: query.stackId };
  const read = async (): Promise<Stack | undefined> =>
    (await ask(query, async (client, options) => client.describeStacks(input, options), maxAttempts)).Stacks?.[0];
  return rereadWhileStale(read, (stack) => mayBeStale(stack, query.requestType), query);
}

/** Whether CloudFormation usually sends no such request in this status. */
function mayBeStale(stack: Stack | undefined, requestType: string): boolean {
  if (stack?.StackStatusReason === LOCAL_STATUS_REASON) return false;

  const phase = findPhase(stack?.StackStatus);
  if (phase === 'deploying' || phase === 'rolling-back') return requestType === 'Delete';
  return phase === 'stable' || phase === 'paused' || phase === 'stopped';
}

async function listSummaries(query: StackQuery): Promise<readonly StackResourceSummary[]> {
  const summaries: StackResourceSummary[] = [];
  let NextToken: string | undefined;
  do {
    const input = { StackName: query.stackId, NextToken };
    const page = await ask(query, async (client, options) => client.listStackResources(input, options));
    summaries.push(...(page.StackResourceSummaries ?? []));
    NextToken = page.NextToken;
  } while (NextToken !== undefined);
  return summaries;
}

/** The events of a stack, newest first. By default, the oldest is the one of its last stable status. */
async function listRecentEvents(query: StackQuery, isOldest = isStable): Promise<readonly StackEvent[]> {
  const events: StackEvent[] = [];
  let NextToken: string | undefined;
  do {
    const input = { StackName: query.stackId, NextToken };
    const page = await ask(query, async (client, options) => client.describeStackEvents(input, options));
    for (const event of page.StackEvents ?? []) {
      events.push(event);
      if (isOldest(event)) return events;
    }
    NextToken = page.NextToken;
  } while (NextToken !== undefined);
  return events;
}

const isOfStack = (event: StackEvent): boolean => event.PhysicalResourceId === event.StackId;

const isStable = (event: StackEvent): boolean => isOfStack(event) && findPhase(event.ResourceStatus) === 'stable';

/** In a VPC without a route to CloudFormation, or behind a proxy that never responds, an attempt would hang. */
const TIMEOUTS = { connectionTimeout: 3_000, requestTimeout: 5_000, throwOnRequestTimeout: true } as const;

/** Parallel deployments share the account's quota of calls. */
const MAX_ATTEMPTS = 6;

/** The longest time for one call, including the SDK's retries. */
const MAX_CALL_MS = 30_000;

const THROTTLING_PAUSES = { firstPauseMs: 5_000, maxPauseMs: 20_000 } as const;

/**
 * The SDK retries a call that is throttled or interrupted, and `retryWhileDenied` one whose permission is new. A call
 * gets at most half of the remaining time, so that the caller can still act without its response.
 *
 * Parallel deployments can use up the account's quota for longer than the SDK retries
 * (https://github.com/aws/aws-cdk/issues/5637). That is temporary, so it is no reason to act without the response.
 */
async function ask<T>(
  query: StackQuery,
  call: (client: CloudFormation, options: { abortSignal: AbortSignal }) => Promise<T>,
  maxAttempts = MAX_ATTEMPTS,
): Promise<T> {
  // Lambda's own SDK is loaded on first use, because many requests are handled without the stack's status.
  const { createRequire } = process.getBuiltinModule('node:module');
  const sdk: typeof import('@aws-sdk/client-cloudformation') = createRequire(__filename)(
    '@aws-sdk/client-cloudformation',
  );
  const client = new sdk.CloudFormation({ requestHandler: TIMEOUTS, maxAttempts, endpoint: query.endpoint });

  const send = async (): Promise<T> => {
    const halfMs = Math.max(0, Math.floor((query.deadline.getTime() - query.now()) / 2));
    const timeout = AbortSignal.timeout(Math.min(MAX_CALL_MS, halfMs));
    try {
      return await call(client, { abortSignal: AbortSignal.any([query.signal, timeout]) });
    } catch (cause) {
      throw timeout.aborted ? new Error('CloudFormation did not respond in time', { cause }) : cause;
    }
  };

  const halfway = (query.now() + query.deadline.getTime()) / 2;
  const deadline = new Date(Math.min(query.deadline.getTime(), (query.deniedUntil ?? Infinity) + LAST_ATTEMPT_MS));
  return retry(async () => retryWhileDenied(send, { ...query, deadline }), {
    ...THROTTLING_PAUSES,
    signal: query.signal,
    sleep: async (ms) => query.sleep(ms),
    choosePause: ({ error, pauseMs }) =>
      matches(/^Throttling/, error) && query.now() + pauseMs < halfway ? pauseMs : undefined,
  });
}

/** Takes what a query needs from a handler's request and clock. */
export function createStackQuery(
  { stackId, requestType, log, signal, deadline }: Omit<StackQuery, 'now' | 'sleep'>,
  clock: { now(): number; sleep(ms: number, signal?: AbortSignal): Promise<void> },
): StackQuery {
  return { stackId, requestType, log, signal, deadline, now: clock.now, sleep: async (ms) => clock.sleep(ms, signal) };
}

/** In a local deployment, queries the simulator, even if the function's other calls go elsewhere or the project lacks the client. */
export function preferLocalStacks(query: StackQuery): StackQuery {
  return { ...query, endpoint: process.env[LOCAL_STACKS_VARIABLE] };
}
