/** The options of the local Lambda host, and the types that its callbacks receive. */
import { DestinationCondition, InvocationRecord, LogLine } from './invocation';
import { SdkCache } from './runtimes/sdk-cache';

/** Either Amazon's runtime client, or this package's small client, which needs no compiler to install. */
export type RuntimeClientName = 'aws-lambda-ric' | 'bootstrap';

/** Options for running functions locally. */
export interface LambdaHostOptions {
  /**
   * The Node.js executable that runs Node.js functions, regardless of the version in their runtime.
   *
   * @default - the executable that runs this process
   */
  readonly node?: string;

  /**
   * The Python executable that runs Python functions, regardless of the version in their runtime. It must be 3.8 or
   * later.
   *
   * @default - the runtime's version (such as `python3.13`), or else the first Python from 3.10 on, or else an older one,
   * looked up on the first invocation. If the function's compiled packages do not load in it, the active virtual
   * environment comes first
   */
  readonly python?: string;

  /**
   * The runtime client in the child processes: Amazon's (`aws-lambda-ric` on npm, `awslambdaric` on PyPI), or this
   * package's `bootstrap`.
   *
   * @default - Amazon's client if it is installed, or else `bootstrap`. The Node.js client is resolved from the working
   * directory or this package, and the Python client by the interpreter. Node.js runtimes up to 22 use `bootstrap`.
   */
  readonly runtimeClient?: RuntimeClientName;

  /**
   * Additional environment variables for every function, such as `AWS_ENDPOINT_URL`.
   *
   * They override the function's own variables, but not those that Lambda reserves.
   *
   * @default - functions inherit only `PATH` from this process
   */
  readonly environment?: Readonly<Record<string, string>>;

  /**
   * The port of the CLI's `--inspect`.
   *
   * @internal
   */
  readonly inspectPort?: number;

  /**
   * The CLI's cache of the AWS SDK. Tests must neither download packages nor depend on what a machine has cached.
   *
   * @internal
   */
  readonly sdkCache?: SdkCache;

  /**
   * The delays before the second and third attempts of a failed event, in milliseconds.
   *
   * @default [60000, 120000]
   */
  readonly retryDelaysMs?: readonly number[];

  /**
   * How long a function may take to load, in milliseconds. After that, it is restarted within the invocation.
   *
   * @default 10000
   */
  readonly initTimeoutMs?: number;

  /**
   * The maximum number of concurrent execution environments for each function. Further events wait.
   *
   * @default 10
   */
  readonly maximumConcurrency?: number;

  /**
   * Faults to inject: duplicate deliveries, throttling and denied destinations.
   *
   * @default - no faults
   */
  readonly faults?: LambdaFaults;

  /**
   * Called after every attempt.
   *
   * @default - attempts are not reported
   */
  readonly observe?: (record: InvocationRecord) => void;

  /**
   * Called for every line that a function writes, and for the host's own messages, such as a dropped event.
   *
   * @default - nothing is printed, but `logs` returns the functions' lines
   */
  readonly log?: (line: LogLine | HostMessage) => void;
}

/** A message from the host itself, for example about a destination that does not exist. */
export interface HostMessage {
  readonly time: Date;
  readonly message: string;
}

/** An asynchronous event. Fault callbacks receive it. */
export interface QueuedEvent {
  readonly functionName: string;
  readonly requestId: string;

  /** The event. It may contain a `ResponseURL`, which is a secret. */
  readonly payload: unknown;
}

/** A record that is being delivered to a destination. Fault callbacks receive it. */
export interface DestinationDelivery {
  readonly functionName: string;
  readonly destinationArn: string;
  readonly condition: DestinationCondition;
}

/** Faults to inject into Lambda. Each callback is called once for each event or record. */
export interface LambdaFaults {
  /**
   * Returns the number of additional deliveries of an asynchronous event.
   *
   * Lambda's queue delivers at least once. Every delivery has the same request ID, but its own attempts and destination
   * record.
   *
   * @default - each event is delivered once
   * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async.html
   */
  readonly duplicates?: (event: QueuedEvent) => number;

  /**
   * Returns how many seconds an event waits because the function is throttled.
   *
   * An event that would exceed `MaximumEventAgeInSeconds` is discarded immediately without running, and its record has
   * the condition `EventAgeExceeded`.
   *
   * @default - only functions with a reserved concurrency of 0 are throttled, permanently
   * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
   */
  readonly throttledSeconds?: (event: QueuedEvent) => number;

  /**
   * Returns whether Lambda is denied access to a destination, as it is before an IAM policy has propagated. The record
   * is then lost.
   *
   * @default - every destination is allowed
   * @see https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html (`DestinationDeliveryFailures`)
   */
  readonly destinationDenied?: (delivery: DestinationDelivery) => boolean;
}
