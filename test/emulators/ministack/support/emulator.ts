/** AWS SDK clients for the emulator that `run.sh` started. The environment has the endpoint, region and credentials. */
import {
  CloudFormationClient,
  DescribeStackEventsCommand,
  DescribeStacksCommand,
  type Stack,
  type StackEvent,
} from '@aws-sdk/client-cloudformation';
import { LambdaClient } from '@aws-sdk/client-lambda';
import { S3Client } from '@aws-sdk/client-s3';

export const cloudFormation = new CloudFormationClient();
export const lambda = new LambdaClient();
/** CloudFormation signs only the host. By default, the client would also sign the checksum of an empty body. */
export const s3 = new S3Client({ requestChecksumCalculation: 'WHEN_REQUIRED' });

/** The interval between polls grows with the wait, because each poll takes CPU time from what it waits for. */
const MIN_POLL_MS = 100;
const MAX_POLL_MS = 1_000;

/** How long to wait for a condition. The functions in these tests time out after 30 seconds at most. */
const MAX_WAIT_MS = 120_000;

/**
 * Polls until `find` returns a value.
 *
 * @throws if it still returns undefined after `MAX_WAIT_MS`
 */
export async function eventually<T>(find: () => Promise<T | undefined>): Promise<T> {
  const end = Date.now() + MAX_WAIT_MS;
  for (let pause = MIN_POLL_MS; Date.now() < end; pause = Math.min(pause * 1.1, MAX_POLL_MS)) {
    const found = await find();
    if (found !== undefined) return found;
    await new Promise((resolve) => setTimeout(resolve, pause));
  }
  throw new Error(`This function found nothing within ${MAX_WAIT_MS / 1000} seconds: ${String(find)}`);
}

/** Describes a stack. A deleted stack can be found only by its ID. */
export async function describeStack(stack: string): Promise<Stack> {
  const { Stacks } = await cloudFormation.send(new DescribeStacksCommand({ StackName: stack }));
  const [found] = Stacks ?? [];
  if (found === undefined) throw new Error(`Stack ${stack} does not exist.`);
  return found;
}

/** Waits until no operation is in progress, and returns the stack's status. */
export async function settled(stack: string): Promise<string> {
  return eventually(async () => {
    const { StackStatus } = await describeStack(stack);
    return StackStatus === undefined || StackStatus.endsWith('_IN_PROGRESS') ? undefined : StackStatus;
  });
}

export async function outputs(stack: string): Promise<Readonly<Record<string, string>>> {
  const { Outputs } = await describeStack(stack);
  return Object.fromEntries((Outputs ?? []).map(({ OutputKey, OutputValue }) => [OutputKey ?? '', OutputValue ?? '']));
}

/** Returns the stack's events, oldest first. */
export async function events(stack: string): Promise<readonly StackEvent[]> {
  const { StackEvents } = await cloudFormation.send(new DescribeStackEventsCommand({ StackName: stack }));
  return [...(StackEvents ?? [])].reverse();
}

/** Returns the statuses of one resource or stack, oldest first. */
export function statuses(all: readonly StackEvent[], logicalId: string): readonly string[] {
  return all.filter((event) => event.LogicalResourceId === logicalId).map((event) => event.ResourceStatus ?? '');
}

/** Returns the reasons for a resource's failures, oldest first. */
export function reasons(all: readonly StackEvent[], logicalId: string): readonly string[] {
  return all
    .filter((event) => event.LogicalResourceId === logicalId && event.ResourceStatus?.endsWith('_FAILED'))
    .map((event) => event.ResourceStatusReason ?? '');
}
