/**
 * Removes a folder or an object from CloudFront's caches with one wildcard. CloudFront bills a wildcard as one path. It
 * also covers query strings and names that cannot be invalidated on their own.
 *
 * @see https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/invalidation-specifying-objects.html
 */
import { createRequire } from 'node:module';
import type { CacheBehavior, CloudFront, DistributionConfig } from '@aws-sdk/client-cloudfront';
import type { StackView } from './stack-view';
import type { FolderProperties } from '../../../src/wire/s3';
import type { ResourceRequest } from '../../runtime';
import { isDenialFinal } from '../../shared/denied';
import { toRecord } from '../../shared/values';

/** Loads Lambda's own SDK on first use, because not every resource has a distribution. */
export function connectToCloudFront(): CloudFront {
  const sdk: typeof import('@aws-sdk/client-cloudfront') = createRequire(__filename)('@aws-sdk/client-cloudfront');
  return new sdk.CloudFront({ requestHandler: { connectionTimeout: 5_000 } });
}

type InvalidatingRequest = ResourceRequest<
  Partial<Pick<FolderProperties, 'distributionId' | 'distributionPaths' | 'bucketName' | 'prefix'>>
>;

/** What earlier invocations of the request have done. */
export interface InvalidationState {
  /** The invalidation that CloudFront is working on. */
  readonly invalidation?: string;
  readonly failures?: number;
}

interface Context {
  readonly cloudFront: CloudFront;
  readonly isDelete: boolean;
  readonly stack: StackView;
  /** When the last attempt may start, in milliseconds. */
  readonly endsAt: number;
  /** Whether the request waits until the invalidation is complete. */
  readonly waits: boolean;
  now(): number;
}

/** Attempts are at least 5 seconds apart, so this gives a new policy 90 seconds or more to propagate. */
const MAX_DENIED_ATTEMPTS = 18;

/**
 * Starts the invalidation, or checks on it.
 *
 * @returns the state for the next poll; undefined if there is nothing more to wait for
 * @throws if the invalidation failed, unless the request is a rollback or a Delete
 */
export async function invalidate(
  request: InvalidatingRequest,
  state: InvalidationState,
  context: Context,
): Promise<InvalidationState | undefined> {
  const {
    properties: { distributionId },
    log,
  } = request;
  const { isDelete, stack, endsAt, waits, now } = context;
  const hasTime = now() < endsAt;

  try {
    const { Id, Status } = await send(request, state, context);
    if (Status === 'Completed' || !waits) return undefined;
    if (!hasTime) throw new Error(`The invalidation ${Id} is still in progress.`);
    return { invalidation: Id };
  } catch (error) {
    const failures = (state.failures ?? 0) + 1;
    const cause = classify(error);
    const retryState = { invalidation: state.invalidation, failures };
    log.warn('Could not invalidate the caches.', { distributionId, failures, error });

    if (hasTime && cause !== 'permanent' && failures < MAX_DENIED_ATTEMPTS) return retryState;
    if (isDelete || (await stack.isRollback()) === true) return undefined;
    if (hasTime && cause === 'transient') return retryState;
    throw new Error(`Could not invalidate the caches of distribution ${distributionId}.`, { cause: error });
  }
}

async function send(
  { properties, idempotencyToken, signal }: InvalidatingRequest,
  { invalidation }: InvalidationState,
  { cloudFront }: Context,
): Promise<{ readonly Id?: string; readonly Status?: string }> {
  const { distributionId: DistributionId, distributionPaths, bucketName = '', prefix = '' } = properties;
  const options = { abortSignal: signal };

  if (invalidation !== undefined) {
    const found = await cloudFront.getInvalidation({ DistributionId, Id: invalidation }, options);
    return found.Invalidation ?? {};
  }

  const config =
    distributionPaths === undefined && prefix !== ''
      ? (await cloudFront.getDistributionConfig({ Id: DistributionId }, options)).DistributionConfig
      : undefined;
  const paths = distributionPaths ?? choosePaths(bucketName, prefix, config);
  const Items = [...new Set(paths.map(cutAfterWildcard))];

  // With the same reference, a retry returns the first invalidation and is not billed again.
  const InvalidationBatch = { CallerReference: idempotencyToken, Paths: { Quantity: Items.length, Items } };
  const created = await cloudFront.createInvalidation({ DistributionId, InvalidationBatch }, options);
  return created.Invalidation ?? {};
}

/** CloudFront takes only a final `*` as a wildcard, so `/*.html` would match no page. A tag begins with `#`. */
function cutAfterWildcard(path: string): string {
  const index = path.indexOf('*');
  return path.startsWith('/') && index >= 0 ? path.slice(0, index + 1) : path;
}

function classify(error: unknown): 'transient' | 'denied' | 'permanent' {
  const { name, code, $metadata } = toRecord(error);
  const status = Number(toRecord($metadata).httpStatusCode);
  if (status === 403) return isDenialFinal() ? 'permanent' : 'denied';
  const isBusy = status >= 500 || status === 429 || /Throttl|TooMany|Timeout/.test(String(name));
  // Node.js reports a broken connection with a code such as ECONNRESET.
  return isBusy || /^E[A-Z_]+$/.test(String(code)) ? 'transient' : 'permanent';
}

/** The wildcards that cover the URLs of a folder. */
export function choosePaths(
  bucket: string,
  prefix: string,
  config: Partial<DistributionConfig> = {},
): readonly string[] {
  const behaviors = [config.DefaultCacheBehavior ?? {}, ...(config.CacheBehaviors?.Items ?? [])];
  if (behaviors.some(mayRewriteUrls)) return ['/*'];

  // An origin's path is part of the key, but not of the URL.
  const roots = (config.Origins?.Items ?? [])
    .filter(({ DomainName = '' }) => DomainName.startsWith(`${bucket}.s3`))
    .map(({ OriginPath = '' }) => `${OriginPath}/`.slice(1))
    .filter((root) => prefix.startsWith(root) || root.startsWith(prefix));
  const paths = (roots.length === 0 ? [''] : roots).map((root) => prefix.slice(root.length));
  // CloudFront rejects "~", and viewers encode other characters in more than one way.
  return [...new Set(paths.map((path) => `/${path.replace(/[^\w./-].*/s, '')}*`))];
}

function mayRewriteUrls(behavior: Partial<CacheBehavior>): boolean {
  const { FunctionAssociations, LambdaFunctionAssociations } = behavior;
  return [...(FunctionAssociations?.Items ?? []), ...(LambdaFunctionAssociations?.Items ?? [])].some(({ EventType }) =>
    EventType?.endsWith('-request'),
  );
}
