/** Runs this package's function for S3, and that of aws-cdk-lib's `BucketDeployment`, against a local server. */
import { join } from 'node:path';
import { probe } from './child';
import type { FakeS3 } from '../../test/support/fakes/s3';
import { computeEtag } from '../../test/support/fakes/s3/objects';

const ROOT = join(__dirname, '..', '..');
const CDK_HANDLERS = join(ROOT, 'node_modules', 'aws-cdk-lib', 'custom-resource-handlers', 'dist');

export const OUR_BUNDLE = join(ROOT, 'assets', 's3', 'index.js');

/** The handler that a new app gets, by the feature flag `modernResource`. It loads Lambda's SDK, which is in files. */
export const DEPLOYMENT_BUNDLE = join(CDK_HANDLERS, 'aws-s3-deployment', 'bucket-deployment-ts-handler', 'index.js');

/** Where the functions put their response to CloudFormation. */
export const RESPONSE = 'responses/request';

export interface S3Function {
  readonly file: string;
  readonly exportName: string;
  readonly resourceType: string;
}

export const DEPLOYMENT_FUNCTION: S3Function = {
  file: DEPLOYMENT_BUNDLE,
  exportName: 'handler',
  resourceType: 'Custom::CDKBucketDeployment',
};

export interface Request {
  readonly properties: object;
  /** Makes it an Update of the resource in the server's last response. */
  readonly oldProperties?: object;
}

/** The measurements of one request, from the start of the process. */
export interface Invocation {
  readonly milliseconds: number;
  readonly megabytes: number;
}

/** @throws if the function does not report success */
export async function invoke(node: string, server: FakeS3, subject: S3Function, request: Request): Promise<Invocation> {
  const event = JSON.stringify(createEvent(server, subject, request));
  server.objects.delete(RESPONSE);

  const start = performance.now();
  const kilobytes = await probe(node, 's3-function', subject.file, subject.exportName, server.endpoint, event);
  const milliseconds = performance.now() - start;

  const response = readResponse(server);
  if (!response.includes('"SUCCESS"')) throw new Error(`${subject.resourceType} has failed: ${response}`);
  return { milliseconds, megabytes: kilobytes / 1000 };
}

function createEvent(server: FakeS3, { resourceType }: S3Function, { properties, oldProperties }: Request): object {
  const create = {
    RequestType: 'Create',
    RequestId: 'request',
    StackId: 'arn:aws:cloudformation:eu-west-1:123456789012:stack/bench/0f1e2d3c',
    LogicalResourceId: 'Site',
    ResponseURL: `${server.endpoint}/${RESPONSE}?X-Amz-Signature=none`,
    ResourceType: resourceType,
    ResourceProperties: { ServiceToken: 'token', ...properties },
  };
  if (oldProperties === undefined) return create;

  return {
    ...create,
    RequestType: 'Update',
    PhysicalResourceId: JSON.parse(readResponse(server)).PhysicalResourceId,
    OldResourceProperties: { ServiceToken: 'token', ...oldProperties },
  };
}

const readResponse = (server: FakeS3): string => server.objects.get(RESPONSE)?.text ?? '';

/** The properties that a `BucketDeployment` to the bucket `site` has by default, for an archive in the bucket `assets`. */
export const toDeploymentProperties = (asset: string): object => ({
  SourceBucketNames: ['assets'],
  SourceObjectKeys: [asset],
  DestinationBucketName: 'site',
  WaitForDistributionInvalidation: 'true',
  Prune: 'true',
  OutputObjectKeys: 'true',
});

/** The ETag is stored, so that no request pays for hashing. */
export function storeObject(server: FakeS3, name: string, bytes: Buffer): void {
  server.objects.set(name, { text: '', bytes, headers: {}, etag: computeEtag(bytes) });
}
