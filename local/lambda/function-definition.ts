/** What the local Lambda host knows of a function: what a template declares, with its code as a folder on this machine. */
import { statSync } from 'node:fs';

/** A function as `AWS::Lambda::Function` declares it. */
export interface FunctionDefinition {
  /** Name within the account, 1 to 64 characters. */
  readonly functionName: string;

  /** `arn:aws:lambda:REGION:ACCOUNT:function:NAME`, without a version or alias. */
  readonly functionArn: string;

  /** Folder that holds the code, as the function would find it in `LAMBDA_TASK_ROOT`. */
  readonly codePath: string;

  /** Module and export, such as `index.handler`. */
  readonly handler: string;

  /** Lambda's name of the runtime, such as `nodejs22.x`. */
  readonly runtime: string;

  /** The function's own environment variables. */
  readonly environment: Readonly<Record<string, string>>;

  /** How long one invocation may take, in seconds; Lambda allows 1 to 1,800. */
  readonly timeoutSeconds: number;

  /** Memory of one execution environment, in MB; Lambda allows 128 to 10,240. */
  readonly memorySizeMb: number;

  /** Log group that `context.logGroupName` names. */
  readonly logGroupName: string;

  /**
   * How many environments the function may have at the same time; 0 throttles every invocation.
   *
   * @default - as many as the host allows
   * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-concurrency.html
   */
  readonly reservedConcurrency?: number;

  /**
   * Why nothing on this machine can run its code: its invocations are refused with this text.
   *
   * @default - it can be run, if the runtime can
   */
  readonly refusal?: string;

  /**
   * Where its connections lead; only functions in Node.js and in Python obey it.
   *
   * @default - where they lead on this machine
   */
  readonly network?: Network;
}

/**
 * How asynchronous invocations of a function, version or alias are handled, as `AWS::Lambda::EventInvokeConfig` declares it.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_PutFunctionEventInvokeConfig.html
 */
export interface AsyncInvokeConfiguration {
  /** How often a failed invocation is tried again, 0 to 2. */
  readonly maximumRetryAttempts: number;

  /** How old an event may be when it is tried, in seconds, 60 to 21,600. */
  readonly maximumEventAgeSeconds: number;

  /**
   * ARN of the function that receives a record of each success.
   *
   * @default - successes are not recorded
   */
  readonly onSuccess?: string;

  /**
   * ARN of the function that receives a record of each event that was given up.
   *
   * @default - events that were given up are not recorded
   */
  readonly onFailure?: string;
}

/** More than any account has. */
const MOST_CONCURRENCY = 1_000_000;

/** @see https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html */
export function checkDefinition(definition: FunctionDefinition): void {
  const where = `function ${definition.functionName}`;
  const { functionArn, functionName } = parseFunctionArn(definition.functionArn);
  if (functionArn !== definition.functionArn || functionName !== definition.functionName) {
    throw new Error(
      `${where}: functionArn must end in the function's name, without a version or alias, got ${JSON.stringify(definition.functionArn)}`,
    );
  }
  const { timeoutSeconds, memorySizeMb, reservedConcurrency = 0 } = definition;
  expectWithin(where, { timeoutSeconds }, 1, 1_800);
  expectWithin(where, { memorySizeMb }, 128, 10_240);
  expectWithin(where, { reservedConcurrency }, 0, MOST_CONCURRENCY);
  if (!statSync(definition.codePath, { throwIfNoEntry: false })?.isDirectory()) {
    throw new Error(`${where}: codePath must be a folder that exists, got ${JSON.stringify(definition.codePath)}`);
  }
}

/** @see https://docs.aws.amazon.com/lambda/latest/api/API_PutFunctionEventInvokeConfig.html */
export function checkAsyncConfiguration(functionArn: string, configuration: AsyncInvokeConfiguration): void {
  const { maximumRetryAttempts, maximumEventAgeSeconds } = configuration;
  expectWithin(functionArn, { maximumRetryAttempts }, 0, 2);
  expectWithin(functionArn, { maximumEventAgeSeconds }, 60, 21_600);
}

function expectWithin(where: string, named: Readonly<Record<string, number>>, least: number, most: number): void {
  for (const [name, value] of Object.entries(named)) {
    if (Number.isInteger(value) && value >= least && value <= most) continue;
    throw new Error(`${where}: ${name} must be a whole number from ${least} to ${most}, got ${value}`);
  }
}

/** The version that a function without a published one runs. */
export const LATEST = '$LATEST';

const FUNCTION_ARN =
  /^(arn:aws[a-z-]*:lambda:([a-z0-9-]+):\d{12}:function:([A-Za-z0-9_-]{1,64}))(?::(\$LATEST|[A-Za-z0-9_-]+))?$/;

type FunctionReference = Readonly<Record<'functionArn' | 'qualifiedArn' | 'functionName' | 'region', string>>;

/**
 * The parts of a function ARN; an ARN without a version or alias means `$LATEST`.
 *
 * @throws when the text is not the ARN of a Lambda function
 * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-versions.html
 */
export function parseFunctionArn(arn: string): FunctionReference {
  const [, functionArn, region, functionName, qualifier = LATEST] = FUNCTION_ARN.exec(arn) ?? [];
  if (functionArn === undefined || region === undefined || functionName === undefined) {
    const expected = 'arn:aws:lambda:REGION:ACCOUNT:function:NAME, with or without a version or alias';
    throw new Error(`functionArn: expected ${expected}, got ${JSON.stringify(arn)}`);
  }
  // The first is the key of the function, the second that of an asynchronous configuration.
  return { functionArn, qualifiedArn: `${functionArn}:${qualifier}`, functionName, region };
}

/**
 * What a function's process finds at addresses that this machine plays, or has no way to.
 *
 * The process itself is told (`runtimes/node/network.cjs`, `runtimes/python/network.py`): that needs no privileges, and leaves every other process and
 * the settings of this machine alone.
 */
export interface Network {
  /** By `host:port`: the address on this machine that stands for it, or `nowhere`, where a connection is begun and never answered. */
  readonly routes: Readonly<Record<string, string>>;

  /**
   * Certificate, in PEM, that is good for the hosts of `routes`.
   *
   * @default - those that the process trusts anyway
   */
  readonly certificate?: string;

  /**
   * For functions with a runtime of their own, which cannot be told: what takes the place of the beginning of a URL in their events.
   *
   * @default - events are as they are
   */
  readonly replacedUrls?: Readonly<Record<string, string>>;
}
