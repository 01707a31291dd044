/** The options of `LocalResource`, and their validation. */
import { LocalLogEntry } from './call-handler';
import { LambdaContext } from './lambda-context';
import { MAX_SERVICE_TIMEOUT_SECONDS, RESOURCE_TYPE } from '../../src/wire';
import { Variants } from '../cloudformation/protocol/variants';
import { PutAttempt, StoreFault } from '../store/response-store';

/** Options for `LocalResource`. */
export interface LocalResourceOptions extends Partial<Variants> {
  /**
   * The resource type: `Custom::Name` or `AWS::CloudFormation::CustomResource`. A handler that serves several types
   * dispatches on it.
   *
   * @default - the type in the handler's contract, or else `Custom::Resource`
   */
  readonly resourceType?: string;

  /**
   * The resource's logical ID, which has 1 to 255 letters and digits.
   *
   * @default Resource
   */
  readonly logicalResourceId?: string;

  /**
   * The stack's name. It starts with a letter, and has at most 128 letters, digits and hyphens.
   *
   * Every `LocalResource` has its own stack.
   *
   * @default LocalStack
   */
  readonly stackName?: string;

  /**
   * The resource's `ServiceTimeout`, in whole seconds from 1 to 3600. It is sent with the properties.
   *
   * @default - the property is not sent, which means one hour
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
   * Whether the resource has `RemovalPolicy.RETAIN`.
   *
   * The handler then gets no Delete: not after a replacement, a failed Create or `delete()`.
   *
   * @default false
   */
  readonly retain?: boolean;

  /**
   * Whether every request reaches a new execution environment, as after a change of the function's code.
   *
   * The runtime then knows nothing of earlier requests, so a rollback depends on the physical ID and on `read`. The
   * handler's module is not loaded again, so its own variables keep their values.
   *
   * @default false
   */
  readonly coldStart?: boolean;

  /**
   * Lambda's timeout for each invocation, in seconds. It must be greater than 0 and at most 1,800.
   *
   * Use a fraction to test timeouts quickly. With more than 6, a named handler waits for a slow service.
   *
   * @default 4 - less than the default test timeout of 5 seconds in Jest and Vitest
   */
  readonly timeout?: number;

  /**
   * Whether to deliver every request twice, as Lambda and SNS sometimes do.
   *
   * The second delivery calls the method again, as in another execution environment. Only the first response counts.
   * The result has the other in `secondDelivery`, and a process warning reports a failure or another physical ID.
   *
   * @default false
   */
  readonly deliverTwice?: boolean;

  /**
   * Overrides for the context object that the handler receives.
   *
   * @default - plausible values
   */
  readonly context?: Partial<LambdaContext>;

  /**
   * Injects a fault into a PUT of the response: an error status, a connection that resets or hangs, or a delay.
   *
   * @default - every valid PUT is stored
   */
  readonly responseFault?: (attempt: PutAttempt) => StoreFault | undefined;

  /**
   * Called for each line as the handler writes it to stdout. Pass `console.log` to print the lines.
   *
   * @default - the lines are not printed, but each result has them in `logs`
   */
  readonly onLog?: (entry: LocalLogEntry) => void;

  /**
   * Whether the handler may call AWS, with the shell's credentials. Set it only for an account that is meant for tests.
   *
   * @default false - a connection to AWS's APIs fails, and so does the test, even if the handler catches the error
   */
  readonly allowAwsCredentials?: boolean;
}

export const DEFAULT_TIMEOUT_SECONDS = 4;
/** https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html */
const MAX_TIMEOUT_SECONDS = 1_800;
/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/resources-section-structure.html */
const LOGICAL_ID = /^[A-Za-z0-9]{1,255}$/;
/** https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_CreateStack.html */
const STACK_NAME = /^[A-Za-z][A-Za-z0-9-]{0,127}$/;

/** @throws if an option is invalid */
export function checkOptions(options: LocalResourceOptions, caller = 'LocalResource'): void {
  const check = checkFor(caller);
  const { resourceType, logicalResourceId, stackName, timeout, serviceTimeout, allowAwsCredentials } = options;

  check({ allowAwsCredentials }, 'true or false', (value) => typeof value === 'boolean');

  const types = 'Custom::Name or AWS::CloudFormation::CustomResource, with at most 60 characters';
  check({ resourceType }, types, (type) => RESOURCE_TYPE.test(type));
  check({ logicalResourceId }, '1 to 255 letters and digits', (id) => LOGICAL_ID.test(id));
  check({ stackName }, 'at most 128 letters, digits and hyphens, starting with a letter', (name) =>
    STACK_NAME.test(name),
  );

  check(
    { timeout },
    `greater than 0 and at most ${MAX_TIMEOUT_SECONDS} seconds`,
    (seconds) => seconds > 0 && seconds <= MAX_TIMEOUT_SECONDS,
  );
  check(
    { serviceTimeout },
    `a whole number of seconds from 1 to ${MAX_SERVICE_TIMEOUT_SECONDS}`,
    (seconds) => Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_SERVICE_TIMEOUT_SECONDS,
  );
}

function checkFor(caller: string) {
  return <T>(named: Readonly<Record<string, T | undefined>>, allowed: string, isValid: (value: T) => boolean): void => {
    for (const [name, value] of Object.entries(named)) {
      if (value === undefined || isValid(value)) continue;
      const got = typeof value === 'string' ? `"${value}"` : String(value);
      throw new Error(`${caller}: ${name} must be ${allowed}. Got ${got}.`);
    }
  };
}
