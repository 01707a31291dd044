/** Lambda's context object: https://docs.aws.amazon.com/lambda/latest/dg/nodejs-context.html */
import { randomUUID } from 'node:crypto';
import { newLogStreamName } from '../lambda/invocation';

/** The context object that Lambda passes to a Node.js handler. */
export interface LambdaContext {
  readonly callbackWaitsForEmptyEventLoop: boolean;
  readonly functionName: string;
  readonly functionVersion: string;
  readonly invokedFunctionArn: string;
  /** The function's memory in MB, as a string. */
  readonly memoryLimitInMB: string;
  readonly awsRequestId: string;
  readonly logGroupName: string;
  readonly logStreamName: string;
  /** Returns the milliseconds until the invocation times out, or 0 after that. */
  getRemainingTimeInMillis(): number;
  done(error?: Error, result?: unknown): void;
  fail(error: Error | string): void;
  succeed(result: unknown): void;
}

/** The context fields that a test sets. */
export interface LambdaContextOverrides extends Partial<LambdaContext> {
  /**
   * The number of seconds from now until the invocation times out.
   *
   * @default 3 - the same as Lambda's default
   */
  readonly timeout?: number;
}

/** https://docs.aws.amazon.com/lambda/latest/dg/configuration-timeout.html */
const LAMBDA_DEFAULT_TIMEOUT_SECONDS = 3;

/**
 * Creates a context for calling a handler directly. The remaining time counts down in real time.
 *
 * `done`, `fail` and `succeed` do nothing unless you override them.
 */
export function lambdaContext({
  timeout = LAMBDA_DEFAULT_TIMEOUT_SECONDS,
  ...given
}: LambdaContextOverrides = {}): LambdaContext {
  const endsAt = Date.now() + timeout * 1000;
  const functionName = given.functionName ?? 'LocalResource';

  return {
    callbackWaitsForEmptyEventLoop: true,
    functionName,
    functionVersion: '$LATEST',
    invokedFunctionArn: `arn:aws:lambda:us-east-1:123456789012:function:${functionName}`,
    memoryLimitInMB: '128',
    awsRequestId: randomUUID(),
    logGroupName: `/aws/lambda/${functionName}`,
    logStreamName: newLogStreamName(),
    getRemainingTimeInMillis: () => Math.max(0, endsAt - Date.now()),
    done: () => undefined,
    fail: () => undefined,
    succeed: () => undefined,
    ...given,
  };
}
