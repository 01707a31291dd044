/**
 * Uploads a small file to a free key, which is nearly all the work of a first deployment.
 *
 * The SDK's middleware takes more CPU time than the upload itself, and the function has half a vCPU. So the SDK builds
 * one request for each set of headers, and later uploads send a copy of it, with the client's signer and connections.
 *
 * | the upload                                               | is sent    |
 * |----------------------------------------------------------|------------|
 * | has a key that may need escaping                         | by the SDK |
 * | follows an accepted one with the same headers, and SigV4 | as a copy  |
 * | any other                                                | by the SDK |
 */
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { PutObjectCommand, type PutObjectCommandInput, type S3Client } from '@aws-sdk/client-s3';
import type { HttpRequest, RequestSigner } from '@aws-sdk/types';
import type { Headers } from './headers';
import { DIGEST_METADATA } from '../../../src/wire/s3';
import { toRecord } from '../../shared/values';
import type { ObjectContext } from '../shared/context';
import type { Metadata } from '../shared/ownership';

export interface NewObject {
  readonly headers: Headers;
  readonly metadata: Metadata;
  readonly content: Buffer;
  /** In base64. */
  readonly sha256: string;
}

/** A request that S3 has accepted, without its key and content. */
interface Template {
  readonly request: HttpRequest;
  readonly signer: RequestSigner;
  readonly region: string;
}

const PLAIN_KEY = /^[\w./-]+$/;

/** A client lasts for one invocation. */
const templatesByClient = new WeakMap<S3Client, Map<string, Template>>();

/**
 * @param s3Context its client must not retry, like every client that writes a folder
 * @throws the SDK's errors, also for a copy
 */
export async function putNew(s3Context: ObjectContext, object: NewObject): Promise<void> {
  const { s3, bucket, key, signal } = s3Context;
  if (!PLAIN_KEY.test(key)) {
    await s3.send(new PutObjectCommand(toInput(s3Context, object)), { abortSignal: signal });
    return;
  }

  const templates = templatesByClient.get(s3) ?? new Map<string, Template>();
  templatesByClient.set(s3, templates);

  const kind = JSON.stringify([bucket, object.headers, { ...object.metadata, [DIGEST_METADATA]: '' }]);
  const known = templates.get(kind);
  if (known !== undefined) return sendCopy(s3Context, object, known);

  const template = await toTemplate(s3Context, await sendOriginal(s3Context, object));
  if (template !== undefined) templates.set(kind, template);
}

function toInput(
  { bucket, key }: ObjectContext,
  { headers, metadata, content, sha256 }: NewObject,
): PutObjectCommandInput {
  const body = { Body: content, ContentLength: content.length, ChecksumSHA256: sha256 };
  return { Bucket: bucket, Key: key, ...headers, Metadata: metadata, ...body, IfNoneMatch: '*' };
}

/** @returns the signed request */
async function sendOriginal(s3Context: ObjectContext, object: NewObject): Promise<unknown> {
  let request: unknown;
  const command = new PutObjectCommand(toInput(s3Context, object));
  command.middlewareStack.add(
    (next) => async (args) => {
      request = args.request;
      return next(args);
    },
    { step: 'deserialize' },
  );

  await s3Context.s3.send(command, { abortSignal: s3Context.signal });
  return request;
}

/** @returns undefined if the endpoint needs another kind of signature, as on Outposts */
async function toTemplate({ s3, key }: ObjectContext, sent: unknown): Promise<Template | undefined> {
  if (!isRequest(sent) || !sent.path.endsWith(key)) return undefined;
  const region = await s3.config.region();
  if (sent.headers.authorization?.includes(`/${region}/s3/aws4_request,`) !== true) return undefined;

  // The signer hashes the content only if this header is missing.
  const { 'x-amz-content-sha256': _, ...headers } = sent.headers;
  const request = { ...sent, path: sent.path.slice(0, -key.length), headers, body: undefined };
  return { request, region, signer: await s3.config.signer() };
}

const isRequest = (value: unknown): value is HttpRequest => typeof toRecord(value).path === 'string';

async function sendCopy(s3Context: ObjectContext, object: NewObject, template: Template): Promise<void> {
  const { s3, key, signal } = s3Context;
  const { request, signer, region } = template;
  const headers = {
    ...request.headers,
    'amz-sdk-invocation-id': randomUUID(),
    'content-length': String(object.content.length),
    'x-amz-checksum-sha256': object.sha256,
    [`x-amz-meta-${DIGEST_METADATA}`]: object.metadata[DIGEST_METADATA] ?? '',
  };
  const signed = await signer.sign(
    { ...request, path: request.path + key, headers, body: object.content },
    { signingDate: new Date(Date.now() + s3.config.systemClockOffset), signingRegion: region, signingService: 's3' },
  );

  const outcome = s3.config.requestHandler.handle(signed, { abortSignal: signal });
  const { statusCode, headers: received, body } = toRecord((await outcome.catch(() => undefined))?.response);
  // S3 can report an error in the body of a response with the status 200.
  if (statusCode === 200 && toRecord(received)['content-length'] === '0' && body instanceof Readable) {
    body.resume();
    return;
  }

  // The SDK turns any other outcome into its error. This takes the place of the network, so nothing is sent twice.
  const command = new PutObjectCommand(toInput(s3Context, object));
  command.middlewareStack.add(() => async () => outcome, { step: 'deserialize', priority: 'low' });
  await s3.send(command, { abortSignal: signal });
}
