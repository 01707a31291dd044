/** What the resource does, request by request: nothing, until the bucket is about to be deleted. */
import type { bucketEmptier } from './contract';
import { abortUpload, unfinishedUploads } from './uploads';
import { deleteVersions, pagesOfVersions } from './versions';
import { reasonToStay } from './way-out';
import { blockWriters, letWritersIn } from './writers';
import type { EmptierProperties } from '../../../src/wire/s3';
import type { MethodsFor, PendingResult, PhysicalResourceRequest } from '../../runtime';
import { toRecord } from '../../shared/values';
import { isMissing } from '../shared/errors';
import { inParallel } from '../shared/in-parallel';
import type { Deps, Place } from '../shared/place';

/** What was done so far. */
interface Progress {
  deletedVersions: number;
  abortedUploads: number;
}

interface EmptierDeps extends Deps {
  stackStatus(stackId: string): Promise<string | undefined>;
  stackHasBucket(stackId: string, bucketName: string): Promise<boolean>;
}

type Request = PhysicalResourceRequest<Partial<EmptierProperties>>;

/**
 * Requests to S3 at once: one lists, and the others delete what was listed, which takes S3 ten times as long.
 */
const WORKERS = 16;

/** This much of a run's time is left for returning what is pending, in milliseconds. */
const RETURN_TIME = 2_000;

export function createMethods(deps: EmptierDeps): MethodsFor<typeof bucketEmptier, Progress> {
  return {
    create: ({ properties }) => expectNamedTwice(properties),
    update: ({ properties }) => expectNamedTwice(properties),
    // An emptier is nothing but a promise: there is nothing that could be gone.
    read: () => ({}),
    delete: async (request) => runFor(request, { deletedVersions: 0, abortedUploads: 0 }, deps),
    poll: async (request) => runFor(request, request.pending, deps),
    // No deleteUnknown: a Create that was cut off has made nothing, and its bucket may stay when
    // CloudFormation cleans up after it.
  };
}

function expectNamedTwice({ bucketName, importedBucketName = bucketName }: EmptierProperties): void {
  if (importedBucketName !== bucketName) {
    throw new Error(
      `importedBucketName: expected the name of the bucket, "${bucketName}", got "${importedBucketName}"`,
    );
  }
}

/**
 * Empties the bucket as far as the time of one run goes; the next run begins by itself where this one ends.
 */
async function runFor(
  request: Request,
  progress: Progress,
  deps: EmptierDeps,
): Promise<PendingResult<Progress> | void> {
  const {
    properties: { bucketName: bucket, region, importedBucketName },
    requestType,
    log,
    signal,
    deadline,
    logicalResourceId,
  } = request;
  // The runtime also deletes what a failed Update has made: its bucket may have been there before.
  if (requestType !== 'Delete' || bucket === undefined) {
    return log.info('left alone: nothing is about to be deleted', { bucket });
  }
  const timeIsUp = AbortSignal.timeout(Math.max(0, deadline.getTime() - deps.now() - RETURN_TIME));
  const s3 = deps.connect(region);
  const place: Place = {
    s3,
    bucket,
    log,
    signal: AbortSignal.any([signal, timeIsUp]),
    deadline,
    now: deps.now,
    sleep: deps.sleep,
  };
  try {
    const reason = await reasonToStay(place, {
      importedBucketName,
      logicalResourceId,
      stackStatus: async () => deps.stackStatus(request.stackId),
      isInStack: async () => deps.stackHasBucket(request.stackId, bucket),
    });
    if (reason !== undefined) return log.warn(`left alone: ${reason}`, { bucket });
    await blockWriters(place, partitionOf(request.stackId));
    await empty(place, progress);
    log.info('the bucket is empty', { bucket, ...progress });
    // CloudFormation does not delete an imported bucket: others go on to use it.
    if (importedBucketName !== undefined) await letWritersIn({ ...place, signal });
  } catch (error) {
    // What is wrong besides is found again by the next run.
    if (timeIsUp.aborted) return { pending: progress };
    const { message, cause } = toRecord(error);
    if (isMissing(cause)) return log.info('there is no such bucket', { bucket });
    await letWritersIn({ ...place, signal });
    throw new Error(
      `${String(message)}. To delete the stack all the same, retain the bucket and ${logicalResourceId}`,
      { cause },
    );
  } finally {
    s3.destroy();
  }
}

/** Uploads first: none of them can become an object afterwards. */
async function empty(place: Place, progress: Progress): Promise<void> {
  await inParallel(unfinishedUploads(place), WORKERS, async (upload) => {
    await abortUpload(place, upload);
    progress.abortedUploads += 1;
  });
  let before: number;
  do {
    before = progress.deletedVersions;
    await inParallel(pagesOfVersions(place), WORKERS, async (versions) => {
      await deleteVersions(place, versions);
      progress.deletedVersions += versions.length;
    });
    // Only a pass that finds nothing is the last one: something may have been written meanwhile.
  } while (progress.deletedVersions > before);
}

/** A stack's id is an ARN. */
const partitionOf = (stackId: string): string => stackId.split(':')[1] ?? 'aws';
