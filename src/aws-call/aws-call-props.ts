/** The calls of an `AwsCall`, as data. */
import { Duration, RemovalPolicy } from 'aws-cdk-lib';
import { PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import { OutputType } from '../output-type';
import { SharedFunctionProps } from '../shared-functions';

/** One call of an AWS API. */
export interface AwsApiCall {
  /**
   * The service, by the name of its client in the AWS SDK for JavaScript: `auto-scaling`, `AutoScaling` or
   * `@aws-sdk/client-auto-scaling`.
   *
   * @see https://docs.aws.amazon.com/AWSJavaScriptSDK/v3/latest/
   */
  readonly service: string;

  /** The action, as in the service's API reference: `StartInstanceRefresh` or `startInstanceRefresh`. */
  readonly action: string;

  /**
   * What the action takes, by name: text, numbers, booleans, lists, objects, and tokens anywhere.
   *
   * Texts may hold `new PhysicalResourceIdReference()` of aws-cdk-lib, `AwsCall.IDEMPOTENCY_TOKEN`, and in
   * `waitFor` `AwsCall.responseField(…)`.
   *
   * @default - no parameters
   */
  readonly parameters?: { [name: string]: any };

  /**
   * ARNs of what the action works on, for the function's rights. `*` is for actions that have no rights for
   * single resources.
   *
   * @default - the `resources` of the `AwsCall`
   */
  readonly resources?: string[];

  /**
   * The rights that the call needs, such as `apigateway:POST`.
   *
   * @default - derived from service and action; it is an error if they cannot be
   */
  readonly iamActions?: string[];

  /**
   * Regular expression for the names of errors that count as done: `NotFound` when something is deleted.
   *
   * In `onRead`, they say that there is nothing.
   *
   * @default - every error fails the resource
   */
  readonly ignoreErrorCodesMatching?: string;

  /**
   * Regular expression for the names of errors after which the call is sent again for as long as there is
   * time, or for 5 minutes when it creates something.
   *
   * Throttling, and access denied while a new right settles, are tried again by themselves.
   *
   * @default - no others are tried again
   */
  readonly retryErrorCodesMatching?: string;

  /**
   * The region to call.
   *
   * @default - the stack's region
   */
  readonly region?: string;

  /**
   * ARN of a role to make the call with, such as one of another account. The rights of the call are that
   * role's.
   *
   * @default - the function's own role
   */
  readonly assumedRoleArn?: string;

  /**
   * What the role's trust policy asks for as `sts:ExternalId`.
   *
   * @default - nothing
   */
  readonly externalId?: string;
}

/** A call that tells how something is. */
export interface AwsStateCall extends AwsApiCall {
  /**
   * Path of a field in the answer, such as `InstanceRefreshes.0.Status`. `*` stands for each element of a
   * list: all of them count.
   *
   * @default - it is enough that the call succeeds
   */
  readonly path?: string;

  /**
   * The values that the field is to have. A list has a value when it holds it.
   *
   * @default - it is enough that the field is there
   */
  readonly values?: string[];

  /**
   * Values that mean that it will never come to that: the resource fails.
   *
   * @default - none
   */
  readonly failureValues?: string[];

  /**
   * One of AWS's own waiters, in the place of `path` and `values`: `FunctionActiveV2` is
   * `waitUntilFunctionActiveV2` of the service's client. `action` is the one that it calls.
   *
   * @default - `path` and `values` count
   */
  readonly waiter?: string;
}

/** A call that changes something. */
export interface AwsChangeCall extends AwsApiCall {
  /**
   * What to wait for before the resource is done. It is asked every 5 seconds at first, every minute later.
   *
   * @default - the resource is done when the call is
   */
  readonly waitFor?: AwsStateCall;

  /**
   * The id of what the call makes: of a creating call alone. Another `PhysicalResourceId.of(…)` makes
   * another thing, and the old one is deleted.
   *
   * @default - an id that is made for the resource
   */
  readonly physicalResourceId?: PhysicalResourceId;
}

/** Properties of an `AwsCall`. */
export interface AwsCallProps extends SharedFunctionProps {
  /**
   * Makes the thing.
   *
   * @default - `onUpdate` is called
   */
  readonly onCreate?: AwsChangeCall;

  /**
   * Changes the thing, whenever service, action, region or parameters of this call change.
   *
   * @default - nothing is called
   */
  readonly onUpdate?: AwsChangeCall;

  /**
   * Deletes the thing.
   *
   * @default - nothing is called
   */
  readonly onDelete?: AwsChangeCall;

  /**
   * Finds the thing, and tells its `outputs`.
   *
   * A rollback asks it whether the old thing is still there.
   *
   * @default - the thing is taken to be there
   */
  readonly onRead?: AwsStateCall;

  /**
   * Parameters of `onCreate` that cannot be changed: another value makes another thing, and the old one is
   * deleted.
   *
   * @default - only another `physicalResourceId` does
   */
  readonly replaceOn?: string[];

  /**
   * Fields of what `onRead` answers, by path: `FileSystems.0.FileSystemId`. Nothing else leaves the
   * function.
   *
   * @default - nothing can be read from the resource
   */
  readonly outputs?: { [path: string]: OutputType };

  /**
   * Those of the `outputs` that must not be shown.
   *
   * @default - all may be shown
   */
  readonly secretOutputs?: string[];

  /**
   * ARNs of what the calls work on, for the function's rights. It has them for as long as the resource
   * exists.
   *
   * @default - each call has its own `resources`
   */
  readonly resources?: string[];

  /**
   * Whether `onDelete` is called, too, when the creation was cut off or cancelled, so that nobody knows
   * what it has made.
   *
   * Only for names that no one else can have: a creation that was refused, since the name was taken, may
   * also have been cut off.
   *
   * @default false
   */
  readonly deleteUnknown?: boolean;

  /**
   * How long a request may take, waiting included: from 5 minutes to 1 hour.
   *
   * @default Duration.hours(1)
   */
  readonly timeout?: Duration;

  /**
   * `Custom::` and a name. It cannot change in an update.
   *
   * @default Custom::AwsCall
   */
  readonly resourceType?: string;

  /**
   * Logical id of the function that deployed `AwsCustomResource`s of the stack have called: theirs are
   * taken over with it, and all `AwsCall`s of the stack must name it.
   *
   * @default - a function of its own
   */
  readonly serviceTokenLogicalId?: string;

  /**
   * What becomes of the thing when the resource is removed from the stack or replaced.
   *
   * @default RemovalPolicy.DESTROY
   */
  readonly removalPolicy?: RemovalPolicy;
}
