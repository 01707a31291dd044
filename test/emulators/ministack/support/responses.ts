/** Stores responses as objects in the emulator's S3, at URLs that are presigned as CloudFormation's are. */
import { randomUUID } from 'node:crypto';
import { CreateBucketCommand, GetObjectCommand, NoSuchKey, PutObjectCommand } from '@aws-sdk/client-s3';
import { getSignedUrl } from '@aws-sdk/s3-request-presigner';
import { s3 } from './emulator';

const BUCKET = 'cloudformation-custom-resource-response-useast1';

/** All test files share the bucket. Each loads this module again, and so has its own folder. */
const FOLDER = randomUUID();

/** How long CloudFormation's response URLs are valid. */
const URL_EXPIRY_SECONDS = 7200;

export async function createStore(): Promise<void> {
  await s3.send(new CreateBucketCommand({ Bucket: BUCKET })); // This is idempotent in us-east-1.
}

export async function signResponseUrl(key: string): Promise<string> {
  return getSignedUrl(s3, new PutObjectCommand({ Bucket: BUCKET, Key: `${FOLDER}/${key}` }), {
    expiresIn: URL_EXPIRY_SECONDS,
  });
}

/** Returns the response with this key, or undefined if none has arrived yet. */
export async function readResponse(key: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  const body = await readResponseBody(key);
  return body === undefined ? undefined : JSON.parse(body);
}

/** Returns the unparsed response with this key, or undefined if none has arrived yet. */
export async function readResponseBody(key: string): Promise<string | undefined> {
  try {
    const { Body } = await s3.send(new GetObjectCommand({ Bucket: BUCKET, Key: `${FOLDER}/${key}` }));
    return (await Body?.transformToString()) ?? '';
  } catch (error) {
    if (error instanceof NoSuchKey) return undefined;
    throw error;
  }
}
