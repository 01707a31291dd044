/** Support for folders that an older bundle deployed. */
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { GetObjectCommand } from '@aws-sdk/client-s3';
import * as v from 'valibot';
import { defineResource } from '../../../src/contract';
import { sha256 } from '../../../src/wire/hash';
import { defineHandler } from '../../runtime';
import type { Found } from '../folder/plan';
import type { Version } from '../folder/release';
import type { ObjectContext } from '../shared/context';
import { retryWhileDenied } from '../shared/retry-while-denied';

/** That version had a second resource for each folder. The upgrade deletes it. */
export const previousAssetHandler = defineHandler(
  defineResource({
    resourceType: 'Custom::PreviousAsset',
    properties: v.object({}),
    outputs: { previous: 'string' },
  }),
  {
    create: () => ({ outputs: { previous: '' } }),
    update: () => ({ outputs: { previous: '' } }),
    delete: () => undefined,
  },
);

/**
 * Whether an object with a digest of that version equals a file. The digest is
 * `<CRC-32>-<size>-<hash of the headers>`, which proves nothing about the content, so this downloads it.
 */
export async function matchesOldObject(s3Context: ObjectContext, found: Found, version: Version): Promise<boolean> {
  const { s3, bucket, key, signal } = s3Context;
  const { crc32, size } = version.file;
  const headers = sha256(JSON.stringify(version.headers)).slice(0, 16);
  if (found.digest !== `${crc32.toString(16)}-${size}-${headers}`) return false;

  const get = new GetObjectCommand({ Bucket: bucket, Key: key, IfMatch: found.eTag });
  const { Body } = await retryWhileDenied('read', s3Context, async () => s3.send(get, { abortSignal: signal }));
  if (!(Body instanceof Readable)) return false;

  const hash = createHash('sha256');
  for await (const chunk of Body) hash.update(chunk);
  return hash.digest('base64') === version.sha256;
}
