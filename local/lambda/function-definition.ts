/** The definition of a local function: what the template declares, with the code in a local folder. */
import { statSync } from 'node:fs';
import { Layer } from './layers';

/** A function as `AWS::Lambda::Function` declares it. */
export interface FunctionDefinition {
  /** The function's name, which has 1 to 64 characters. */
  readonly functionName: string;

  /** `arn:aws:lambda:REGION:ACCOUNT:function:NAME`, without a version or alias. */
  readonly functionArn: string;

  /** The folder that contains the code. The function sees it, or its copy, as `LAMBDA_TASK_ROOT`. */
  readonly codePath: string;

  /**
   * Identifies the content of `codePath`. The function then runs from a copy, where it cannot reach the files and
   * packages around `codePath`, except for the AWS SDK. Functions with the same version share the copy.
   *
   * @default - the function runs in `codePath`
   */
  readonly codeVersion?: string;

  /**
   * Whether `codePath` is a source folder. The packages that are installed locally stand in for those of its build.
   *
   * @internal
   */
  readonly isUnbuilt?: boolean;

  /**
   * Whether the function has layers on AWS. Its copy may then load any package that is installed locally.
   *
   * @default false
   */
  readonly hasLayers?: boolean;

  /**
   * Lists its layers, in order. It is a function, because only a function that runs needs them unpacked.
   *
   * @internal
   */
  readonly listLayers?: () => readonly Layer[];

  /** The module and export, such as `index.handler`. */
  readonly handler: string;

  /** Lambda's identifier for the runtime, such as `nodejs22.x`. */
  readonly runtime: string;

  /**
   * `x86_64` or `arm64`. It determines which compiled Python packages Lambda could load.
   *
   * @default 'x86_64'
   */
  readonly architecture?: string;

  /** The function's own environment variables. */
  readonly environment: Readonly<Record<string, string>>;

  /** The timeout of one invocation, in seconds from 1 to 1,800. */
  readonly timeoutSeconds: number;

  /** The memory of one execution environment, in MB from 128 to 10,240. */
  readonly memorySizeMb: number;

  /**
   * What `GetFunctionConfiguration` returns for the template's properties.
   *
   * @internal
   */
  readonly configuration?: Readonly<Record<string, unknown>>;

  /**
   * What `ListTags` returns.
   *
   * @internal
   */
  readonly tags?: Readonly<Record<string, string>>;

  /** The value of `context.logGroupName`. */
  readonly logGroupName: string;

  /**
   * The maximum number of concurrent execution environments. With 0, every invocation is throttled.
   *
   * @default - as many as the host allows
   * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-concurrency.html
   */
  readonly reservedConcurrency?: number;

  /**
   * The reason why the code cannot run locally. Invocations are rejected with this message.
   *
   * @default - the function can run if its runtime is supported
   */
  readonly refusal?: string;

  /**
   * How the function's connections are routed. Routes apply only to Node.js and Python functions.
   *
   * @default - connections are not rerouted
   */
  readonly network?: Network;
}

/**
 * The configuration for asynchronous invocation of a function, version or alias, as in `AWS::Lambda::EventInvokeConfig`.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_PutFunctionEventInvokeConfig.html
 */
export interface AsyncInvokeConfiguration {
  /** How many times a failed invocation is retried, from 0 to 2. */
  readonly maximumRetryAttempts: number;

  /** The maximum age of an event at the start of an attempt, in seconds from 60 to 21,600. */
  readonly maximumEventAgeSeconds: number;

  /**
   * The ARN of the function that receives a record of each success.
   *
   * @default - successes are not recorded
   */
  readonly onSuccess?: string;

  /**
   * The ARN of the function that receives a record of each discarded event.
   *
   * @default - discarded events are not recorded
   */
  readonly onFailure?: string;
}

/** This is higher than any account's quota. */
const MAX_RESERVED_CONCURRENCY = 1_000_000;

/** @see https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html */
export function checkDefinition(definition: FunctionDefinition): void {
  const where = `Function ${definition.functionName}`;
  const { functionArn, functionName } = parseFunctionArn(definition.functionArn);
  if (functionArn !== definition.functionArn || functionName !== definition.functionName) {
    throw new Error(
      `${where}: functionArn must end in the function's name, without a version or alias. Got ${JSON.stringify(definition.functionArn)}.`,
    );
  }

  const { timeoutSeconds, memorySizeMb, reservedConcurrency = 0 } = definition;
  expectWithin(where, { timeoutSeconds }, 1, 1_800);
  expectWithin(where, { memorySizeMb }, 128, 10_240);
  expectWithin(where, { reservedConcurrency }, 0, MAX_RESERVED_CONCURRENCY);

  if (!statSync(definition.codePath, { throwIfNoEntry: false })?.isDirectory()) {
    throw new Error(`${where}: codePath must be an existing folder. Got ${JSON.stringify(definition.codePath)}.`);
  }
}

/** @see https://docs.aws.amazon.com/lambda/latest/api/API_PutFunctionEventInvokeConfig.html */
export function checkAsyncConfiguration(functionArn: string, configuration: AsyncInvokeConfiguration): void {
  const { maximumRetryAttempts, maximumEventAgeSeconds } = configuration;
  expectWithin(functionArn, { maximumRetryAttempts }, 0, 2);
  expectWithin(functionArn, { maximumEventAgeSeconds }, 60, 21_600);
}

function expectWithin(where: string, named: Readonly<Record<string, number>>, min: number, max: number): void {
  for (const [name, value] of Object.entries(named)) {
    if (Number.isInteger(value) && value >= min && value <= max) continue;
    throw new Error(`${where}: ${name} must be a whole number from ${min} to ${max}. Got ${value}.`);
  }
}

/** The unpublished version of a function. */
export const LATEST = '$LATEST';

const FUNCTION_ARN =
  /^(arn:aws[a-z-]*:lambda:([a-z0-9-]+):\d{12}:function:([A-Za-z0-9_-]{1,64}))(?::(\$LATEST|[A-Za-z0-9_-]+))?$/;

type FunctionReference = Readonly<Record<'functionArn' | 'qualifiedArn' | 'functionName' | 'region', string>>;

/**
 * Parses a function's ARN. An ARN without a version or alias refers to `$LATEST`.
 *
 * @throws if the string is not the ARN of a Lambda function
 * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-versions.html
 */
export function parseFunctionArn(arn: string): FunctionReference {
  const [, functionArn, region, functionName, qualifier = LATEST] = FUNCTION_ARN.exec(arn) ?? [];
  if (functionArn === undefined || region === undefined || functionName === undefined) {
    const expected = 'arn:aws:lambda:REGION:ACCOUNT:function:NAME, with or without a version or alias';
    throw new Error(`functionArn must have the form ${expected}. Got ${JSON.stringify(arn)}.`);
  }
  // `functionArn` identifies a function, and `qualifiedArn` identifies an asynchronous configuration.
  return { functionArn, qualifiedArn: `${functionArn}:${qualifier}`, functionName, region };
}

/**
 * Routes a function's connections to local servers, or makes addresses unreachable.
 *
 * The function's own process applies the routes (`runtimes/node/network.cjs`, `runtimes/python/network.py`). This needs
 * no privileges, and affects neither other processes nor the machine's settings.
 */
export interface Network {
  /** The local address for each `host:port`. With `nowhere`, connections hang until they time out. */
  readonly routes: Readonly<Record<string, string>>;

  /**
   * A certificate for the hosts in `routes`, in PEM format.
   *
   * @default - the process trusts only its usual certificates
   */
  readonly certificate?: string;

  /**
   * URL prefixes to replace in the events of functions with a custom runtime, which cannot apply `routes`.
   *
   * @default - events are not changed
   */
  readonly replacedUrls?: Readonly<Record<string, string>>;
}
