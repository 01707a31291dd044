/** What the resource does, request by request. */
import type { Wanted } from './content';
import type { bucketObject, ObjectProperties } from './contract';
import { remove, removeVersions } from './remove';
import { current, rewrite, tryToWrite, writeNew } from './write';
import type { MethodsFor, ResourceRequest } from '../../runtime';
import { discardBackup, locateBackup, restoreBackup } from '../shared/backup';
import { find } from '../shared/find';
import { parseOwnership, type Takeover } from '../shared/ownership';
import { nameOf, type Deps, type ObjectPlace } from '../shared/place';
import { retried } from '../shared/retried';
import type { StackReader } from '../shared/stack-status';
import { StackView } from '../shared/stack-view';

type Methods = MethodsFor<typeof bucketObject>;

type ObjectDeps = Deps & StackReader;

export function createMethods(deps: ObjectDeps): Methods {
  return {
    create: async (request) => {
      refuseWildcards(request.properties);
      const id = request.defaultPhysicalResourceId;
      // After a checkpoint, a Create that fails has its object deleted. So the checkpoint comes after
      // the write. If the write fails, the key may still hold an object that the stack has retained.
      const onWritten = async (): Promise<void> => {
        await request.checkpoint(id, (made) => made);
      };
      return at(request, deps, async (place) => {
        const { properties, stackId } = request;
        const stack = new StackView(request, deps);
        const outputs = await writeNew(place, { properties, id }, { stackId, stack, onWritten });
        return { physicalResourceId: id, outputs };
      });
    },

    // The key belongs to the resource: an Update overwrites what somebody else made of the object.
    update: async (request) =>
      at(request, deps, async (place) => {
        const wanted = { properties: request.properties, id: request.physicalResourceId };
        return { outputs: await rewrite(place, wanted, new StackView(request, deps)) };
      }),

    read: async (request) =>
      at(request, deps, async (place) => {
        const outputs = await current(place, {
          properties: request.properties,
          id: request.physicalResourceId,
        });
        return outputs && { outputs };
      }),

    delete: async (request) => deleteObject(request, request.physicalResourceId, new StackView(request, deps), deps),

    deleteUnknown: async (request) => {
      const stack = new StackView(request, deps);
      if (!(await stack.discardsNewResources())) return;
      await deleteObject(request, request.defaultPhysicalResourceId, stack, deps);
    },
  };
}

async function deleteObject(
  request: ResourceRequest<Partial<ObjectProperties>>,
  id: string,
  stack: StackView,
  deps: Deps,
): Promise<void> {
  const { bucketName, key, ...others } = request.properties;
  if (bucketName === undefined || key === undefined) {
    return request.log.warn('nothing to delete: the request names no object');
  }
  const properties = { ...others, bucketName, key };
  // If in doubt, the object may be live.
  const isUndo = async (takeover: Takeover): Promise<boolean> => {
    if ((await stack.isPending(takeover, { bucket: bucketName, key })) !== false) return true;
    // If the resource has dropped `overwrite` since, its creation was not rolled back.
    if (takeover.isForced !== (properties.overwrite === true)) return false;
    // In an Update, the runtime cleans up after a failed replacement.
    return request.requestType !== 'Delete' || (await stack.isRollback()) !== false;
  };
  return at({ ...request, properties }, deps, async (place) => release(place, { properties, id }, isUndo));
}

/** Deletes the object, or gives it back to its former owner if the request undoes a takeover. */
async function release(
  place: ObjectPlace,
  { properties, id }: Wanted,
  isUndo: (takeover: Takeover) => Promise<boolean>,
): Promise<void> {
  const { bucket, key, log } = place;
  const found = await find(place);
  const { owner, takeover } = parseOwnership(found?.Metadata);
  if (owner === id && takeover !== undefined && (await isUndo(takeover))) {
    const eTag = found?.ETag ?? '';
    if (takeover.hasBackup && (await retried(place, async () => restoreBackup(place, eTag)))) return;
    await tryToWrite(place, { properties, id: takeover.from }, { condition: { IfMatch: eTag } });
    return log.warn('given back, with the content of this resource', { bucket, key, owner: takeover.from });
  }
  await (properties.deleteVersions === true ? removeVersions(place, id) : remove(place, id, found));
  if (takeover?.hasBackup !== true || (owner !== id && takeover.from !== id)) return;
  await discardBackup(place);
  if (properties.deleteVersions !== true || takeover.from !== id) return;
  await removeVersions(locateBackup(place), id).catch((error: unknown) =>
    log.warn('could not delete the versions of a backup', { bucket, key, error }),
  );
}

/** Works on the object of a request, with a connection of its own. */
async function at<T>(
  request: ResourceRequest<ObjectProperties>,
  deps: Deps,
  work: (place: ObjectPlace) => Promise<T>,
): Promise<T> {
  const {
    properties: { bucketName, key, region },
    log,
    signal,
    deadline,
  } = request;
  const s3 = deps.connect(region);
  try {
    return await work({
      s3,
      bucket: bucketName,
      key,
      log,
      signal,
      deadline,
      now: deps.now,
      sleep: deps.sleep,
    });
  } finally {
    s3.destroy();
  }
}

/**
 * Throws for a key that was not known at synth and holds wildcards or variables: nobody has escaped them in
 * the policy.
 */
function refuseWildcards({ bucketName: bucket, key, keyIsEscaped }: ObjectProperties): void {
  if (keyIsEscaped === true || !/[*?]|\$\{/.test(key)) return;
  throw new Error(
    'key: expected no "*", "?" or "${" in a key that is known at deployment only, ' +
      `got ${nameOf({ bucket, key })}; write the key without a token, or choose another one`,
  );
}
