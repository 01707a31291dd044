/** Asks CloudFormation what it is doing with a stack, because a request does not show if it is a rollback. */
import { createRequire } from 'node:module';
import type { ResourceRequest } from '../../runtime';

/** In a VPC without a route to CloudFormation, the connection would hang until the function times out. */
const CONNECTION_TIMEOUT_MS = 3_000;

/** Parallel deployments share the account's quota of `DescribeStacks` calls. */
const MAX_ATTEMPTS = 6;

/** Loads Lambda's own SDK on first use, because ordinary deployments never ask. */
export async function stackStatus(stackId: string): Promise<string | undefined> {
  const sdk: typeof import('@aws-sdk/client-cloudformation') = createRequire(__filename)(
    '@aws-sdk/client-cloudformation',
  );
  const requestHandler = { connectionTimeout: CONNECTION_TIMEOUT_MS };
  const client = new sdk.CloudFormation({ requestHandler, maxAttempts: MAX_ATTEMPTS });
  const { Stacks = [] } = await client.describeStacks({ StackName: stackId });
  return Stacks[0]?.StackStatus;
}

/** Whether the request belongs to a rollback; undefined if CloudFormation cannot be asked. */
export type IsRollback = () => Promise<boolean | undefined>;

/** Returns a function that asks CloudFormation once, however often it is called. */
export function createRollbackCheck(
  { stackId, log }: Pick<ResourceRequest, 'stackId' | 'log'>,
  getStatus: typeof stackStatus,
): IsRollback {
  const ask = async (): Promise<boolean | undefined> => {
    try {
      return (await getStatus(stackId))?.includes('ROLLBACK');
    } catch (error) {
      log.warn('cannot determine whether the stack is rolling back', { error });
      return undefined;
    }
  };
  let result: Promise<boolean | undefined> | undefined;
  return async () => (result ??= ask());
}
