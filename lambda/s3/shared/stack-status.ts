/**
 * Asks CloudFormation what it is doing with a stack. A request does not show whether it is a rollback, or
 * whether it follows a deployment that failed without one.
 */
import { createRequire } from 'node:module';
import type { CloudFormation, StackEvent } from '@aws-sdk/client-cloudformation';

/** In a VPC without a route to CloudFormation, the connection would hang until the function times out. */
const CONNECTION_TIMEOUT_MS = 3_000;

/** Parallel deployments share the account's quota of calls. */
const MAX_ATTEMPTS = 6;

/** The statuses in which a stack has nothing left to roll back or to clean up. */
const STABLE = /^(?:CREATE|(?:UPDATE|IMPORT)(?:_ROLLBACK)?)_COMPLETE$/;

export interface StackReader {
  stackStatus(stackId: string): Promise<string | undefined>;
  /** When the root stack last reached a stable status, in milliseconds; 0 if it never has. */
  lastStableTime(stackId: string): Promise<number>;
}

export const stackReader: StackReader = {
  stackStatus: async (StackName) => (await connect().describeStacks({ StackName })).Stacks?.[0]?.StackStatus,
  lastStableTime: async (StackName) => {
    // A nested stack reports success while its parent can still roll it back.
    const { Stacks = [] } = await connect().describeStacks({ StackName });
    const rootId = Stacks[0]?.RootId ?? StackName;
    const last = (await listRecentEvents(rootId)).at(-1);
    return last !== undefined && isStable(last) ? (last.Timestamp?.getTime() ?? 0) : 0;
  },
};

/**
 * Whether a bucket is a resource of the stack. One that the current deployment has replaced, or whose
 * creation it rolls back, may be found only in the events.
 */
export async function stackHasBucket(StackName: string, bucketName: string): Promise<boolean> {
  const isBucket = ({ ResourceType, PhysicalResourceId }: Partial<StackEvent>): boolean =>
    ResourceType === 'AWS::S3::Bucket' && PhysicalResourceId === bucketName;
  const client = connect();
  let NextToken: string | undefined;
  do {
    const page = await client.listStackResources({ StackName, NextToken });
    if (page.StackResourceSummaries?.some(isBucket) === true) return true;
    NextToken = page.NextToken;
  } while (NextToken !== undefined);
  return (await listRecentEvents(StackName)).some(isBucket);
}

/** The events of a stack, newest first, back to the one of its last stable status. */
async function listRecentEvents(StackName: string): Promise<readonly StackEvent[]> {
  const client = connect();
  const events: StackEvent[] = [];
  let NextToken: string | undefined;
  do {
    const page = await client.describeStackEvents({ StackName, NextToken });
    for (const event of page.StackEvents ?? []) {
      events.push(event);
      if (isStable(event)) return events;
    }
    NextToken = page.NextToken;
  } while (NextToken !== undefined);
  return events;
}

const isStable = ({ StackId, PhysicalResourceId, ResourceStatus }: StackEvent): boolean =>
  PhysicalResourceId === StackId && STABLE.test(ResourceStatus ?? '');

/** Loads Lambda's own SDK on first use, because ordinary deployments never ask. */
function connect(): CloudFormation {
  const sdk: typeof import('@aws-sdk/client-cloudformation') = createRequire(__filename)(
    '@aws-sdk/client-cloudformation',
  );
  const requestHandler = { connectionTimeout: CONNECTION_TIMEOUT_MS };
  return new sdk.CloudFormation({ requestHandler, maxAttempts: MAX_ATTEMPTS });
}
