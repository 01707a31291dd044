/**
 * Deploys stacks with buckets and objects. `local/` simulates CloudFormation and Lambda. S3 and IAM come from an
 * emulator that enforces the stack's own policies.
 */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import {
  CreateAccessKeyCommand,
  CreateUserCommand,
  DeleteUserPolicyCommand,
  IAMClient,
  PutUserPolicyCommand,
} from '@aws-sdk/client-iam';
import {
  CreateBucketCommand,
  DeleteBucketCommand,
  DeleteBucketTaggingCommand,
  GetObjectCommand,
  HeadObjectCommand,
  ListBucketsCommand,
  ListObjectVersionsCommand,
  NotFound,
  PutBucketTaggingCommand,
  PutBucketVersioningCommand,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import { App, CfnResource, DefaultStackSynthesizer, Stack } from 'aws-cdk-lib';
import type { IDependable } from 'constructs';
import { type AuthorizingEmulator, ROOT_CREDENTIALS, startAuthorizingEmulator } from './authorizing-emulator';
import { toRecord } from '../../../../lambda/shared/values';
import { LocalCloudFormation, type StackResult } from '../../../../local';
import type { FailureRule, ResourceOperation } from '../../../../local/cloudformation/resources/aws-resource';
import { zipped } from '../../../support/fakes/zip';

const REGION = 'us-east-1';
const ACCOUNT = '000000000000';
const ASSETS = `cdk-${DefaultStackSynthesizer.DEFAULT_QUALIFIER}-assets-${ACCOUNT}-${REGION}`;
const USER = 'function';

/** Adds the constructs of a test to its stack. */
export type Define = (stack: Stack) => void;

export const nothingFails: FailureRule = () => undefined;

export class ObjectLab {
  static async start(): Promise<ObjectLab> {
    const emulator = await startAuthorizingEmulator();
    const client = { endpoint: emulator.endpoint, region: REGION, credentials: ROOT_CREDENTIALS };
    const iam = new IAMClient(client);
    await iam.send(new CreateUserCommand({ UserName: USER }));
    const { AccessKey } = await iam.send(new CreateAccessKeyCommand({ UserName: USER }));
    const lab = new ObjectLab(emulator, new S3Client({ ...client, forcePathStyle: true }), iam, {
      AWS_ENDPOINT_URL: emulator.endpoint,
      AWS_ACCESS_KEY_ID: AccessKey?.AccessKeyId ?? '',
      AWS_SECRET_ACCESS_KEY: AccessKey?.SecretAccessKey ?? '',
      AWS_SESSION_TOKEN: '',
    });
    await lab.createBucket(ASSETS);
    return lab;
  }

  /** Decides which resources fail, other than custom resources. */
  failures: FailureRule = nothingFails;
  /**
   * Whether policies take effect only after the function has been denied, which simulates IAM's eventual consistency.
   */
  latePolicies = false;
  /** The operations on policies, in order. */
  readonly policies: string[] = [];
  /** The log of the function. */
  readonly log: string[] = [];
  /** The number of stacks so far. Each test has its own. */
  private stacks = 0;
  /** Callbacks that put the delayed policies. */
  private late: (() => Promise<unknown>)[] = [];

  private constructor(
    private readonly emulator: AuthorizingEmulator,
    readonly s3: S3Client,
    private readonly iam: IAMClient,
    private readonly environment: Readonly<Record<string, string>>,
  ) {}

  async stop(): Promise<void> {
    await this.emulator.stop();
  }

  async createBucket(name: string, { versioned = false, locked = false } = {}): Promise<string> {
    await this.s3.send(new CreateBucketCommand({ Bucket: name, ObjectLockEnabledForBucket: locked }));
    if (versioned) {
      await this.s3.send(
        new PutBucketVersioningCommand({ Bucket: name, VersioningConfiguration: { Status: 'Enabled' } }),
      );
    }
    return name;
  }

  /** Returns an S3 client with the function's permissions. */
  asFunction(): S3Client {
    const { AWS_ACCESS_KEY_ID: accessKeyId = '', AWS_SECRET_ACCESS_KEY: secretAccessKey = '' } = this.environment;
    return new S3Client({
      endpoint: this.emulator.endpoint,
      region: REGION,
      credentials: { accessKeyId, secretAccessKey },
      forcePathStyle: true,
    });
  }

  /** Returns a new stack for a test to deploy, update and destroy. */
  stack(): ObjectStack {
    this.stacks += 1;
    return new ObjectStack(this, `Objects${this.stacks}`, this.environment);
  }

  /** Applies CloudFormation's operations on buckets and on the function's policies to the emulator. */
  async apply(operation: ResourceOperation): Promise<void> {
    if (operation.type === 'AWS::S3::Bucket') await this.applyBucket(operation);
    if (operation.type === 'AWS::IAM::ManagedPolicy') await this.applyPolicy(operation);
  }

  /** Creates, updates or deletes a named bucket. Only its tags can be updated. */
  private async applyBucket({
    operation,
    properties: { BucketName, Tags, VersioningConfiguration },
  }: ResourceOperation): Promise<void> {
    const bucket = { Bucket: String(BucketName) };
    if (operation === 'Delete') return void (await this.s3.send(new DeleteBucketCommand(bucket)));
    const { Buckets = [] } = await this.s3.send(new ListBucketsCommand({}));
    const exists = Buckets.some(({ Name }) => Name === BucketName);
    if (!exists) {
      await this.createBucket(bucket.Bucket, { versioned: VersioningConfiguration !== undefined });
    }
    const TagSet = (Array.isArray(Tags) ? Tags : []).map((tag) => ({
      Key: String(toRecord(tag).Key),
      Value: String(toRecord(tag).Value),
    }));
    if (TagSet.length === 0) await this.s3.send(new DeleteBucketTaggingCommand(bucket));
    else await this.s3.send(new PutBucketTaggingCommand({ ...bucket, Tagging: { TagSet } }));
  }

  private async applyPolicy({ operation, logicalId, properties, phase }: ResourceOperation): Promise<void> {
    const name = { UserName: USER, PolicyName: logicalId };
    this.policies.push(`${phase} ${operation}`);
    if (operation === 'Delete') {
      await this.iam.send(new DeleteUserPolicyCommand(name));
    } else {
      const put = async () =>
        this.iam.send(new PutUserPolicyCommand({ ...name, PolicyDocument: JSON.stringify(properties.PolicyDocument) }));
      if (this.latePolicies) this.late.push(put);
      else await put();
    }
  }

  /** Records a line of the function's log. The function logs a warning before it retries a denied call. */
  logged(line: string): void {
    this.log.push(line);
    if (line.includes('"level":"warn"')) this.late.splice(0).forEach((put) => void put());
  }

  /** Uploads the assets, as `cdk deploy` does before it calls CloudFormation. */
  async publishAssets(folder: string, stack: string): Promise<void> {
    const { files } = JSON.parse(readFileSync(path.join(folder, `${stack}.assets.json`), 'utf8'));
    for (const { source, destinations } of Object.values<AssetFile>(files)) {
      for (const { objectKey } of Object.values(destinations)) {
        const from = path.join(folder, source.path);
        await this.s3.send(
          new PutObjectCommand({
            Bucket: ASSETS,
            Key: objectKey,
            Body: source.packaging === 'file' ? readFileSync(from) : zipped(from),
          }),
        );
      }
    }
  }

  async put(bucket: string, key: string, text: string): Promise<void> {
    await this.s3.send(new PutObjectCommand({ Bucket: bucket, Key: key, Body: text }));
  }

  /** Returns the content of an object, or undefined if it does not exist. */
  async text(bucket: string, key: string): Promise<string | undefined> {
    return (await this.head(bucket, key)) === undefined ? undefined : (await this.bytes(bucket, key)).toString('utf8');
  }

  async bytes(bucket: string, key: string): Promise<Buffer> {
    const { Body } = await this.s3.send(new GetObjectCommand({ Bucket: bucket, Key: key }));
    return Buffer.from((await Body?.transformToByteArray()) ?? []);
  }

  async head(bucket: string, key: string) {
    try {
      return await this.s3.send(new HeadObjectCommand({ Bucket: bucket, Key: key, ChecksumMode: 'ENABLED' }));
    } catch (error) {
      if (error instanceof NotFound) return undefined;
      throw error;
    }
  }

  /** Counts an object's versions and delete markers. */
  async versions(bucket: string, key: string): Promise<{ versions: number; markers: number }> {
    const { Versions = [], DeleteMarkers = [] } = await this.s3.send(
      new ListObjectVersionsCommand({ Bucket: bucket, Prefix: key }),
    );
    return { versions: Versions.length, markers: DeleteMarkers.length };
  }
}

interface AssetFile {
  readonly source: { readonly path: string; readonly packaging: string };
  readonly destinations: Readonly<Record<string, { readonly objectKey: string }>>;
}

export class ObjectStack {
  private cloudFormation: LocalCloudFormation | undefined;
  /** The number of requests that the function has handled. */
  requests = 0;

  constructor(
    private readonly lab: ObjectLab,
    readonly name: string,
    private readonly environment: Readonly<Record<string, string>>,
  ) {}

  async deploy(define: Define): Promise<StackResult> {
    const app = new App({ analyticsReporting: false });
    const stack = new Stack(app, this.name, { env: { region: REGION, account: ACCOUNT } });
    define(stack);
    const assembly = app.synth();
    await this.lab.publishAssets(assembly.directory, this.name);
    this.cloudFormation ??= new LocalCloudFormation(assembly, {
      lambda: {
        environment: this.environment,
        log: (line) => this.lab.logged(line.message),
        observe: ({ functionName }) => void (this.requests += functionName.includes('Responder') ? 0 : 1),
      },
      failures: async (operation) => {
        const reason = await this.lab.failures(operation);
        if (reason === undefined) await this.lab.apply(operation);
        return reason;
      },
    });
    const result = await this.cloudFormation.deploy(this.name, { assembly });
    await this.cloudFormation.lambda.idle();
    return result;
  }

  async destroy(): Promise<StackResult> {
    if (this.cloudFormation === undefined) throw new Error(`Stack ${this.name} has not been deployed.`);
    return this.cloudFormation.destroy(this.name);
  }

  async physicalId(logicalId: string): Promise<string | undefined> {
    const description = await this.cloudFormation?.stack(this.name);
    return Object.values(description?.resources ?? {}).find(
      (resource) => resource.logicalId.startsWith(logicalId) && resource.type === 'Custom::BucketObject',
    )?.physicalId;
  }

  async close(): Promise<void> {
    await this.cloudFormation?.close();
  }
}

/** Adds a resource that is deployed after `after`, and that a test can fail. */
export function aSibling(stack: Stack, after: IDependable, version: string): void {
  new CfnResource(stack, 'Sibling', {
    type: 'AWS::SNS::Topic',
    properties: { DisplayName: version },
  }).node.addDependency(after);
}
