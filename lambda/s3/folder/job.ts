/** Turns a request into a job for sync.ts. */
import type { Writer } from './objects';
import { planFiles, planRemoval, type Removal } from './plan';
import { listAssets, type Release, type Releases, type Version } from './release';
import type { Job } from './sync';
import { canonicalJson } from '../../../src/wire/hash';
import type { FolderProperties } from '../../../src/wire/s3';
import type { ResourceRequest } from '../../runtime';
import type { Place } from '../shared/place';

export type FolderRequest = ResourceRequest<Partial<FolderProperties>>;

export interface Context extends Pick<Writer, 'id' | 'turn' | 'isRollback'> {
  readonly place: Place;
  readonly releases: Releases;
  /** Aborted when the invocation has to stop. */
  readonly signal: AbortSignal;
}

export interface Deployment extends Job {
  readonly release: Release;
  readonly isNewRevision: boolean;
}

/** @param old the properties of the previous release; undefined for a new folder */
export async function planDeployment(
  request: FolderRequest,
  old: Partial<FolderProperties> | undefined,
  context: Context,
): Promise<Deployment> {
  const { properties, stackId } = request;
  const { prefix = '', overwrite = false, prune = true, keepPrevious = true } = properties;
  const { place, releases, id, turn, isRollback } = context;
  const release = await releases.load(properties);
  if (release.files.size === 0) {
    throw new Error(
      'The assets contain no files, so the deployment would delete the whole folder. ' +
        'Build the site before you synthesize, and check exclude.',
    );
  }
  const versions = await releases.hash(release);
  const previous =
    old &&
    (await tolerate(context, async () => {
      const loaded = await releases.load(old);
      return { ...loaded, versions: await releases.hash(loaded) };
    }));
  const isSame = (pick: (from: Partial<FolderProperties>) => unknown): boolean =>
    old !== undefined && canonicalJson(pick(old)) === canonicalJson(pick(properties));
  const hasSameAssets = isSame(listAssets);
  const isSameRelease = hasSameAssets && isSame(({ headers }) => headers);
  return {
    place,
    prefix,
    release,
    writer: { id, stackId, turn, overwrite, previousRevision: previous?.revision, isSameRelease, isRollback },
    isNewRevision: previous?.revision !== release.revision,
    groups: planFiles(versions, previous?.versions ?? new Map<string, Version>()),
    outdated: [...(previous?.files.keys() ?? [])].filter((name) => !release.files.has(name)),
    mayHaveLeftovers:
      old !== undefined && ((prune && !(keepPrevious && hasSameAssets)) || !isSame(({ exclude }) => exclude)),
    decide: async (name, { addedAfter }) =>
      planRemoval({
        // Deploying the earlier release on purpose looks the same, so CloudFormation has to confirm it.
        isRolledBack: addedAfter === release.revision && ((await isRollback()) ?? prune),
        isExcluded: release.isExcluded(name),
        isPrevious: hasSameAssets || previous === undefined || previous.files.has(name),
        prune,
        keepPrevious,
      }),
  };
}

/** @param keptUntil objects up to this turn stay */
export async function planDeletion(request: FolderRequest, context: Context, keptUntil?: string): Promise<Job> {
  const { properties, stackId, requestType } = request;
  const { place, releases, id, turn, isRollback } = context;
  const release = await tolerate(context, async () => releases.load(properties));
  return {
    place,
    prefix: properties.prefix ?? '',
    writer: { id, stackId, turn, overwrite: false, isSameRelease: false, isRollback },
    groups: [],
    outdated: [...(release?.files.keys() ?? [])],
    mayHaveLeftovers: true,
    decide: async (_name, found): Promise<Removal> => {
      if (keptUntil !== undefined && found.turn <= keptUntil) return 'keep';
      if (found.takeover === undefined) return 'delete';
      // In an Update, the runtime cleans up after a failed replacement. If in doubt, the file may be live.
      return requestType !== 'Delete' || (await isRollback()) !== false ? 'undo' : 'delete';
    },
  };
}

/** Reads a release that the request can do without, so that a lost or broken asset never blocks the stack. */
async function tolerate<T>({ place, signal }: Context, read: () => Promise<T>): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    if (signal.aborted) throw error;
    place.log.warn('continuing without the files of the previous release', { error });
    return undefined;
  }
}
