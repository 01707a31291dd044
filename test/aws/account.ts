/** The account that is asked, or an engine that plays it: makes things there, finds them and deletes them. */
import { devNull } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import * as cfn from '@aws-sdk/client-cloudformation';
import { IAMClient, ListRolesCommand } from '@aws-sdk/client-iam';
import * as s3 from '@aws-sdk/client-s3';

/** Names of all runs begin with it. It is short because CloudFormation cuts the names of functions. */
export const PREFIX = 'resource-kit-test-';
export const TAG = { Key: 'cdk-custom-resource-kit', Value: 'npm run test:aws' };

/** Rounds of deleting, since CloudFormation deletes no bucket that holds something. */
const ROUNDS = 3;

/** From now on clients, and the cdk command, find this endpoint alone, and no credentials of this machine. */
export function useOnly(endpoint: string): void {
  // Clients take an empty one for none, and would go to AWS.
  if (!/^https?:\/\/./.test(endpoint)) throw new Error(`--endpoint: expected http://…, got "${endpoint}"`);
  for (const name of Object.keys(process.env)) if (/^AWS_|_PROXY$/i.test(name)) delete process.env[name];
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: endpoint,
    AWS_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    AWS_CONFIG_FILE: devNull,
    AWS_SHARED_CREDENTIALS_FILE: devNull,
    AWS_EC2_METADATA_DISABLED: 'true',
  });
}

export class Account {
  readonly s3 = new s3.S3Client();
  private readonly cloudFormation = new cfn.CloudFormationClient({ maxAttempts: 10 });
  private readonly pauseMs = process.env.AWS_ENDPOINT_URL === undefined ? 5000 : 300;

  /** @param stopped nothing is made afterwards; deleting goes on */
  constructor(private readonly stopped: AbortSignal) {}

  async region(): Promise<string> {
    return this.cloudFormation.config.region();
  }

  /** The account's number, from the name of any role: every account has some of AWS's own. */
  async id(): Promise<string> {
    const { Roles: [role] = [] } = await new IAMClient().send(new ListRolesCommand({ MaxItems: 1 }));
    return role?.Arn?.split(':')[4] ?? 'unknown';
  }

  async createBucket(name: string): Promise<void> {
    this.stopped.throwIfAborted();
    await this.s3.send(new s3.CreateBucketCommand({ Bucket: name }));
    await this.s3.send(new s3.PutBucketTaggingCommand({ Bucket: name, Tagging: { TagSet: [TAG] } }));
  }

  /** Creates or updates the stack, and waits for the end of it. */
  async deploy(name: string, template: string, { rollback = true } = {}): Promise<cfn.Stack> {
    const isThere = (await this.stack(name)) !== undefined;
    this.stopped.throwIfAborted();
    const about = { StackName: name, TemplateBody: template, DisableRollback: !rollback, Tags: [TAG] };
    const input: cfn.CreateStackInput & cfn.UpdateStackInput = { ...about, Capabilities: ['CAPABILITY_IAM'] };
    const command = isThere ? new cfn.UpdateStackCommand(input) : new cfn.CreateStackCommand(input);
    await this.cloudFormation.send(command);
    const stack = await this.settled(name, this.stopped);
    if (stack === undefined) throw new Error(`somebody deleted the stack ${name}`);
    return stack;
  }

  async wait(seconds: number): Promise<void> {
    await delay(seconds * 1000, undefined, { signal: this.stopped });
  }

  /** Events of the stack, oldest first. */
  async events(name: string): Promise<readonly cfn.StackEvent[]> {
    const events: cfn.StackEvent[] = [];
    const pages = cfn.paginateDescribeStackEvents({ client: this.cloudFormation }, { StackName: name });
    for await (const { StackEvents = [] } of pages) events.push(...StackEvents);
    return events.reverse();
  }

  /** The stack, if it is there. */
  async stack(name: string): Promise<cfn.Stack | undefined> {
    try {
      const command = new cfn.DescribeStacksCommand({ StackName: name });
      const { Stacks: [stack] = [] } = await this.cloudFormation.send(command);
      return stack?.StackStatus === 'DELETE_COMPLETE' ? undefined : stack;
    } catch (error) {
      if (error instanceof Error && error.message.includes('does not exist')) return undefined;
      throw error;
    }
  }

  /** Names of all stacks and buckets that begin so. */
  async find(prefix: string) {
    const stacks: string[] = [];
    for await (const { Stacks = [] } of cfn.paginateDescribeStacks({ client: this.cloudFormation }, {})) {
      const there = Stacks.filter(({ StackStatus }) => StackStatus !== 'DELETE_COMPLETE');
      stacks.push(...there.map(({ StackName = '' }) => StackName));
    }
    const ours = { Prefix: prefix, BucketRegion: await this.region() };
    const { Buckets = [] } = await this.s3.send(new s3.ListBucketsCommand(ours));
    const isOurs = (name: string) => name.startsWith(prefix);
    return { stacks: stacks.filter(isOurs), buckets: Buckets.map(({ Name = '' }) => Name).filter(isOurs) };
  }

  /** Deletes all stacks and buckets whose names begin so. @returns what is left, each with the reason */
  async clean(prefix: string): Promise<readonly string[]> {
    let left: readonly string[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const { stacks, buckets } = await this.find(prefix);
      if (stacks.length + buckets.length === 0) return [];
      left = await failuresOf(stacks, async (name) => this.deleteStack(name));
      left = [...left, ...(await failuresOf(buckets, async (name) => this.deleteBucket(name)))];
    }
    return left;
  }

  /** Waits for what is under way: otherwise functions could be deleted before what they make. */
  private async deleteStack(name: string): Promise<void> {
    const stack = await this.settled(name);
    const RetainResources = stack?.StackStatus === 'DELETE_FAILED' ? await this.stuck(name) : undefined;
    await this.cloudFormation.send(new cfn.DeleteStackCommand({ StackName: name, RetainResources }));
    const left = await this.settled(name);
    if (left !== undefined) throw new Error(left.StackStatusReason ?? left.StackStatus);
  }

  /** Custom resources whose Delete failed. What they made lies in the stack's tables and buckets. */
  private async stuck(name: string): Promise<string[]> {
    const command = new cfn.DescribeStackResourcesCommand({ StackName: name });
    const { StackResources = [] } = await this.cloudFormation.send(command);
    const failed = StackResources.filter(({ ResourceStatus }) => ResourceStatus === 'DELETE_FAILED');
    const custom = failed.filter(({ ResourceType }) => ResourceType?.startsWith('Custom::'));
    return custom.map(({ LogicalResourceId = '' }) => LogicalResourceId);
  }

  private async deleteBucket(name: string): Promise<void> {
    for await (const { Contents = [] } of s3.paginateListObjectsV2({ client: this.s3 }, { Bucket: name })) {
      const Delete = { Objects: Contents.map(({ Key }) => ({ Key })) };
      if (Contents.length > 0) await this.s3.send(new s3.DeleteObjectsCommand({ Bucket: name, Delete }));
    }
    await this.s3.send(new s3.DeleteBucketCommand({ Bucket: name }));
  }

  /** The stack when nothing is in progress any more; undefined when it is gone. */
  private async settled(name: string, signal?: AbortSignal): Promise<cfn.Stack | undefined> {
    while (true) {
      await delay(this.pauseMs, undefined, { signal });
      const stack = await this.stack(name);
      if (stack?.StackStatus?.endsWith('_IN_PROGRESS') !== true) return stack;
    }
  }
}

/** Works on all of them at once. @returns `name: why` of those that failed */
async function failuresOf(names: string[], work: (name: string) => Promise<void>): Promise<string[]> {
  const tried = names.map(async (name) =>
    work(name).then(
      () => [],
      (error) => [`${name}: ${error}`],
    ),
  );
  return (await Promise.all(tried)).flat();
}
