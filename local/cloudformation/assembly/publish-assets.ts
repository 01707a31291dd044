/**
 * Uploads a stack's file assets to an emulator, as `cdk deploy` does to S3, for functions to read there.
 * Function code is left out, because it runs from the assembly.
 */
import { readFileSync, statSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { listPublishedFiles, type AssemblyStack, type PublishedFile } from './cloud-assembly';
import { zipFolder } from './zip-folder';
import { toRecord } from '../../shared/json';
import { findPartition } from '../../shared/partitions';
import { describeMissingEmulator } from '../resources/emulator/emulator-url';

export interface Destination {
  /** The emulator's URL. */
  readonly emulator: string;
  readonly region: string;
  readonly accountId: string;
  readonly signal: AbortSignal;
}

const RUN_FROM_ASSEMBLY = /^AWS::Lambda::(?:Function|LayerVersion)$/;

/** Warns if the emulator rejects an upload, because the user may have put the assets there in another way. */
export async function publishAssets(stack: AssemblyStack, destination: Destination): Promise<void> {
  const files = findUsedFiles(stack.directory, stack.templateFile, listPublishedFiles(stack.directory));
  for (const file of new Set(files)) {
    const rejection = await publish(file, stack.directory, destination);
    if (rejection === undefined) continue;
    process.emitWarning(
      `The emulator rejected the asset ${file.objectKey} with ${rejection}. Upload it ` +
        'yourself, or use an emulator that has S3 and accepts any credentials.',
    );
  }
}

/** Finds the files whose keys appear in a template, or in the templates of its nested stacks. */
function findUsedFiles(directory: string, file: string, all: readonly PublishedFile[]): PublishedFile[] {
  const { Resources } = toRecord(JSON.parse(readFileSync(join(directory, file), 'utf8')));
  return Object.values(toRecord(Resources))
    .map(toRecord)
    .flatMap(({ Type, Properties }) => {
      // A function's environment may name an asset that the function reads.
      const isCode = RUN_FROM_ASSEMBLY.test(String(Type));
      const json = JSON.stringify((isCode ? toRecord(Properties).Environment : Properties) ?? {});
      const used = all.filter(({ objectKey }) => json.includes(objectKey));
      if (Type !== 'AWS::CloudFormation::Stack') return used;

      return used.flatMap((asset) =>
        asset.path.endsWith('.template.json') ? findUsedFiles(directory, asset.path, all) : [asset],
      );
    });
}

/** @returns the status of a rejected upload */
async function publish(file: PublishedFile, directory: string, to: Destination): Promise<string | undefined> {
  const { emulator, region, signal } = to;

  const send = async (method: string, path: string, body?: Buffer | string): Promise<Response> => {
    const scope = `test/20260101/${region}/s3/aws4_request`;
    // Emulators read the service and the region here, and check no signature.
    const Authorization = `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host, Signature=0`;
    const url = `${emulator.replace(/\/$/, '')}/${path}`;
    const response = await fetch(url, { method, headers: { Authorization }, body, signal }).catch((cause: unknown) => {
      throw new Error(describeMissingEmulator(emulator), { cause });
    });
    await response.arrayBuffer();
    return response;
  };

  const bucket = file.bucketName
    .replaceAll('${AWS::AccountId}', to.accountId)
    .replaceAll('${AWS::Region}', region)
    .replaceAll('${AWS::Partition}', findPartition(region));
  const object = `${bucket}/${file.objectKey.split('/').map(encodeURIComponent).join('/')}`;

  // The key is a hash of the content, unless the CDK has skipped the bundling.
  if (!isAbsolute(file.path) && (await send('HEAD', object)).ok) return undefined;

  // If the bucket exists, this fails, and the upload decides.
  await send('PUT', bucket, region === 'us-east-1' ? '' : describeLocation(region));
  const source = resolve(directory, file.path);
  const content = statSync(source).isDirectory() ? zipFolder(source) : readFileSync(source);
  const { ok, status } = await send('PUT', object, content);
  return ok ? undefined : `status ${status}`;
}

/** @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_CreateBucket.html */
function describeLocation(region: string): string {
  return (
    '<CreateBucketConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/">' +
    `<LocationConstraint>${region}</LocationConstraint></CreateBucketConfiguration>`
  );
}
