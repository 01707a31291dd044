/** How `LocalResource` plays CloudFormation and Lambda. */
import { LocalLogEntry } from './call-handler';
import { LambdaContext } from './lambda-context';
import { MAX_SERVICE_TIMEOUT_SECONDS, RESOURCE_TYPE } from '../../src/wire';
import { Variants } from '../cloudformation/protocol/variants';
import { PutAttempt, StoreFault } from '../store/response-store';

export interface LocalResourceOptions extends Partial<Variants> {
  /**
   * `Custom::Name` or `AWS::CloudFormation::CustomResource`. A handler of several types goes by it.
   *
   * @default - the type of the handler's contract, else `Custom::Resource`
   */
  readonly resourceType?: string;

  /**
   * Name of the resource in its template: 1 to 255 letters and digits.
   *
   * @default Resource
   */
  readonly logicalResourceId?: string;

  /**
   * Name of the stack: letters, digits and hyphens, a letter first, at most 128. Every `LocalResource` has a
   * stack of its own.
   *
   * @default LocalStack
   */
  readonly stackName?: string;

  /**
   * The resource's `ServiceTimeout`, in whole seconds from 1 to 3600. It is sent with the properties.
   *
   * @default - none is sent, which means an hour
   */
  readonly serviceTimeout?: number;

  /**
   * Whether a failure is rolled back. With `false`, no request follows a failure, and the next call retries.
   *
   * Add `failedUpdateWithoutRollback: 'reverted'` for the reverse Update that `cdk deploy --no-rollback` is
   * expected to send after a failed Update. Here the default is `'kept'`.
   *
   * @default true
   */
  readonly rollback?: boolean;

  /**
   * Lambda's time-out in seconds, for each invocation: greater than 0, at most 1,800; a fraction makes a test
   * of time-outs fast.
   *
   * @default 4 - below the 5 seconds that Jest and Vitest give a test
   */
  readonly timeout?: number;

  /**
   * Whether every request is delivered twice, as Lambda and SNS sometimes do: nothing may be made twice. The
   * first answer counts.
   *
   * @default false
   */
  readonly deliverTwice?: boolean;

  /**
   * Members of the context object that the handler gets.
   *
   * @default - plausible ones
   */
  readonly context?: Partial<LambdaContext>;

  /**
   * What happens to a PUT instead of S3's proper answer: an error status, a connection that breaks or hangs,
   * a delay.
   *
   * @default - every proper PUT is stored
   */
  readonly responseFault?: (attempt: PutAttempt) => StoreFault | undefined;

  /**
   * Told of each line that the handler writes to stdout, when it does: `console.log` shows them.
   *
   * @default - nobody is told: the lines are not printed, results hold them
   */
  readonly onLog?: (entry: LocalLogEntry) => void;
}

export const DEFAULT_TIMEOUT_SECONDS = 4;
/** https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html */
const MAX_TIMEOUT_SECONDS = 1_800;
/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/resources-section-structure.html */
const LOGICAL_ID = /^[A-Za-z0-9]{1,255}$/;
/** https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_CreateStack.html */
const STACK_NAME = /^[A-Za-z][A-Za-z0-9-]{0,127}$/;

/** @throws for an option that AWS would refuse */
export function checkOptions(options: LocalResourceOptions): void {
  const { resourceType, logicalResourceId, stackName, timeout, serviceTimeout } = options;
  const types = 'Custom::Name or AWS::CloudFormation::CustomResource, at most 60 characters';
  check({ resourceType }, types, (type) => RESOURCE_TYPE.test(type));
  check({ logicalResourceId }, '1 to 255 letters and digits', (id) => LOGICAL_ID.test(id));
  check({ stackName }, 'at most 128 letters, digits and hyphens, a letter first', (name) => STACK_NAME.test(name));
  check(
    { timeout },
    `greater than 0 and at most ${MAX_TIMEOUT_SECONDS} seconds`,
    (seconds) => seconds > 0 && seconds <= MAX_TIMEOUT_SECONDS,
  );
  check(
    { serviceTimeout },
    `whole seconds from 1 to ${MAX_SERVICE_TIMEOUT_SECONDS}`,
    (seconds) => Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_SERVICE_TIMEOUT_SECONDS,
  );
}

function check<T>(
  named: Readonly<Record<string, T | undefined>>,
  allowed: string,
  isValid: (value: T) => boolean,
): void {
  for (const [name, value] of Object.entries(named)) {
    if (value === undefined || isValid(value)) continue;
    const got = typeof value === 'string' ? `"${value}"` : String(value);
    throw new Error(`LocalResource: ${name} must be ${allowed}, got ${got}`);
  }
}
