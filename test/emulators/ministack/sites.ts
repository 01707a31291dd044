/**
 * Deploys three builds of a real site to the emulator, and compares every object after each step:
 * `tsx test/emulators/ministack/sites.ts BUILD1 BUILD2 BUILD3`.
 */
import { deepStrictEqual } from 'node:assert';
import { hash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import * as path from 'node:path';
import { paginateListObjectsV2 } from '@aws-sdk/client-s3';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { aSibling, nothingFails, ObjectLab } from './support/object-lab';
import { BucketFolder } from '../../../src';

/** SHA-256 by key. */
type Hashes = Readonly<Record<string, string>>;

function hashFolder(folder: string): Hashes {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    statSync(path.join(folder, name)).isFile(),
  );
  return Object.fromEntries(names.map((name) => [name, hash('sha256', readFileSync(path.join(folder, name)))]));
}

async function hashBucket(lab: ObjectLab): Promise<Hashes> {
  const hashes: Record<string, string> = {};
  for await (const { Contents = [] } of paginateListObjectsV2({ client: lab.s3 }, { Bucket: 'site' })) {
    for (const { Key = '' } of Contents) hashes[Key] = hash('sha256', await lab.bytes('site', Key));
  }
  return hashes;
}

async function main([first, second, third, ...rest]: readonly string[]): Promise<void> {
  if (first === undefined || second === undefined || third === undefined || rest.length > 0) {
    throw new Error('Pass three folders: a build of a site, and two later builds.');
  }
  const [one, two, three] = [hashFolder(first), hashFolder(second), hashFolder(third)];
  const lab = await ObjectLab.start();
  const stack = lab.stack();
  let deployments = 0;
  const deploy = async (folder: string, id: string, fails = false) => {
    lab.failures = fails
      ? ({ logicalId, phase }) => (logicalId === 'Sibling' && phase === 'forward' ? 'planned' : undefined)
      : nothingFails;
    return stack.deploy((scope) => {
      const bucket = s3.Bucket.fromBucketName(scope, 'Bucket', 'site');
      aSibling(scope, new BucketFolder(scope, id, { bucket, path: folder }), String((deployments += 1)));
    });
  };
  const steps = [
    ['create', async () => deploy(first, 'Site'), 'CREATE_COMPLETE', one],
    ['update', async () => deploy(second, 'Site'), 'UPDATE_COMPLETE', { ...one, ...two }],
    ['update', async () => deploy(third, 'Site'), 'UPDATE_COMPLETE', { ...two, ...three }],
    // The failed release prunes what was kept of the second one, unless it has the same file.
    [
      'rollback',
      async () => deploy(first, 'Site', true),
      'UPDATE_ROLLBACK_COMPLETE',
      {
        ...Object.fromEntries(Object.entries(two).filter(([name, sum]) => one[name] === sum)),
        ...three,
      },
    ],
    ['rename, rolled back', async () => deploy(second, 'Renamed', true), 'UPDATE_ROLLBACK_COMPLETE', undefined],
    ['rename', async () => deploy(second, 'Renamed'), 'UPDATE_COMPLETE', two],
    ['destroy', async () => stack.destroy(), 'DELETE_COMPLETE', {}],
  ] as const;
  try {
    await lab.createBucket('site');
    let before: Hashes = {};
    for (const [title, step, status, expected = before] of steps) {
      const result = await step();
      deepStrictEqual(result.status, status, result.reason);
      before = await hashBucket(lab);
      deepStrictEqual(before, expected);
      console.log(`${title}: ${status}, ${Object.keys(before).length} objects as expected`);
    }
  } finally {
    await stack.close();
    await lab.stop();
  }
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
