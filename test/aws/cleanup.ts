/** Finds and deletes what runs have created. The parts have their verdicts by now, so a stuck resource is skipped. */
import * as cfn from '@aws-sdk/client-cloudformation';
import { DeleteLogGroupCommand, paginateDescribeLogGroups } from '@aws-sdk/client-cloudwatch-logs';
import * as s3 from '@aws-sdk/client-s3';
import { type Account, parseRun, STACK_TYPE } from './account';
import type { Verdict } from './verdict';
import { toRecord } from '../../lambda/shared/values';

export interface Leftover {
  readonly kind: keyof typeof DELETERS;
  readonly name: string;
  readonly run: string;
  /** In milliseconds since 1970. */
  readonly createdAt: number | undefined;
}

/** In the order of deletion. */
const DELETERS = { stack: discardStack, bucket: deleteBucket, 'log group': deleteLogGroup };

/** Cleanup takes several rounds, because CloudFormation cannot delete a bucket that is not empty. */
const ROUNDS = 3;

/** Far longer than any run takes. */
const LONGEST_RUN_MS = 24 * 3_600_000;

/**
 * Deletes what a run has created, and prints the result.
 *
 * @param kept the names of stacks to keep. If there are any, the buckets and the log groups stay, too
 */
export async function cleanUp(account: Account, run: string, kept: readonly string[] = []): Promise<Verdict> {
  const isDoomed = ({ kind, name }: Leftover) => kept.length === 0 || (kind === 'stack' && !kept.includes(name));
  const left = await deleteLeftovers(account, run, isDoomed).catch((error: unknown) => [`${run}…: ${error}`]);
  const command = formatCleanCommand(run);
  const keeping = `Kept what exists of ${kept.join(', ')}, and the run's buckets and log groups. To delete them, run: ${command}`;
  const done = kept.length === 0 ? 'All test resources were deleted.' : keeping;
  const note = left.length === 0 ? done : `Could not delete:\n${left.join('\n')}\nTo try again, run: ${command}`;
  console.log(note);
  return { id: 'cleanup', result: left.length === 0 ? 'passed' : 'FAILED', note };
}

export function formatCleanCommand(run: string): string {
  const endpoint = process.env.AWS_ENDPOINT_URL;
  return `npm run test:aws -- ${endpoint === undefined ? '' : `--endpoint ${endpoint} `}--clean ${run}`;
}

/** A run is old only if all that it has left is known to be older than any run can last. */
export function splitRunsByAge(leftovers: readonly Leftover[], now: number) {
  const isRecent = (run: string): boolean =>
    leftovers.some((each) => each.run === run && now - (each.createdAt ?? now) < LONGEST_RUN_MS);
  const runs = [...new Set(leftovers.map(({ run }) => run))];
  return { old: runs.filter((run) => !isRecent(run)), recent: runs.filter(isRecent) };
}

/** A nested stack is deleted with its parent, so it is listed only if that is gone. */
export async function findLeftovers(account: Account, prefix: string): Promise<readonly Leftover[]> {
  const found: Leftover[] = [];
  const add = (kind: Leftover['kind'], name = '', createdAt?: number): void => {
    // A state machine's log group, a function's default one, and an emulator's have the generated name after a path.
    const run = parseRun(name.replace(/^\/aws\/(?:\w+\/)+/, ''));
    if (run?.startsWith(prefix)) found.push({ kind, name, run, createdAt });
  };

  const stacks: cfn.Stack[] = [];
  for await (const { Stacks = [] } of cfn.paginateDescribeStacks({ client: account.cloudFormation }, {})) {
    stacks.push(...Stacks.filter(({ StackStatus }) => StackStatus !== 'DELETE_COMPLETE'));
  }
  for (const { StackName, ParentId, CreationTime } of stacks) {
    if (!stacks.some(({ StackId }) => StackId === ParentId)) add('stack', StackName, CreationTime?.getTime());
  }

  const ours = { Prefix: prefix, BucketRegion: await account.region() };
  const { Buckets = [] } = await account.s3.send(new s3.ListBucketsCommand(ours));
  for (const { Name, CreationDate } of Buckets) add('bucket', Name, CreationDate?.getTime());

  for await (const page of paginateDescribeLogGroups({ client: account.logs }, { logGroupNamePattern: prefix })) {
    for (const { logGroupName, creationTime } of page.logGroups ?? []) add('log group', logGroupName, creationTime);
  }
  return found;
}

export function isCustomResource({ ResourceType = '' }: { readonly ResourceType?: string }): boolean {
  return ResourceType.startsWith('Custom::') || ResourceType === 'AWS::CloudFormation::CustomResource';
}

/** @returns what remains, each with the reason */
async function deleteLeftovers(
  account: Account,
  run: string,
  isDoomed: (leftover: Leftover) => boolean,
): Promise<readonly string[]> {
  let left: string[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const doomed = (await findLeftovers(account, run)).filter(isDoomed);
    left = [];
    if (doomed.length === 0) break;
    for (const [kind, remove] of Object.entries(DELETERS)) {
      const names = doomed.filter((each) => each.kind === kind).map(({ name }) => name);
      const attempt = async (name: string) => remove(account, name).catch((error) => left.push(`${name}: ${error}`));
      await Promise.all(names.map(async (name) => account.inTurn(async () => attempt(name))));
    }
  }
  return left;
}

/** Skips the custom resources whose Delete has failed. Their things are in the run's own tables and buckets. */
async function discardStack(account: Account, StackName: string): Promise<void> {
  const { StackStatus, DeploymentConfig } = (await account.stack(StackName)) ?? {};
  let RetainResources: string[] | undefined;
  if (StackStatus === 'DELETE_FAILED') {
    const command = new cfn.DescribeStackResourcesCommand({ StackName });
    const { StackResources = [] } = await account.cloudFormation.send(command);
    const failed = StackResources.filter(({ ResourceStatus }) => ResourceStatus === 'DELETE_FAILED');
    for (const { ResourceType, PhysicalResourceId = '' } of failed) {
      if (ResourceType === STACK_TYPE) await discardStack(account, PhysicalResourceId);
    }
    RetainResources = failed.filter(isCustomResource).map(({ LogicalResourceId = '' }) => LogicalResourceId);
  }
  await account.deleteStack(StackName, { RetainResources }).catch(async (error: unknown) => {
    // Whether an express stack accepts a plain request is one of the questions.
    if (DeploymentConfig?.Mode !== 'EXPRESS' || toRecord(error).name !== 'ValidationError') throw error;
    await account.deleteStack(StackName, { RetainResources, DeploymentConfig: { Mode: 'EXPRESS' } });
  });
}

/**
 * The bucket may be gone, because S3 can still list it after its deletion.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/Welcome.html#ConsistencyModel
 */
async function deleteBucket({ s3: client }: Account, Bucket: string): Promise<void> {
  try {
    for await (const { Contents = [] } of s3.paginateListObjectsV2({ client }, { Bucket })) {
      const Delete = { Objects: Contents.map(({ Key }) => ({ Key })) };
      if (Contents.length > 0) await client.send(new s3.DeleteObjectsCommand({ Bucket, Delete }));
    }
    await client.send(new s3.DeleteBucketCommand({ Bucket }));
  } catch (error) {
    if (!(error instanceof Error && error.name === 'NoSuchBucket')) throw error;
  }
}

/** Its stack may have deleted it. */
async function deleteLogGroup({ logs }: Account, logGroupName: string): Promise<void> {
  await logs.send(new DeleteLogGroupCommand({ logGroupName })).catch((error: unknown) => {
    if (!(error instanceof Error && error.name === 'ResourceNotFoundException')) throw error;
  });
}
