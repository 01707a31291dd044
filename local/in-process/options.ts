/** How `LocalResource` plays CloudFormation and Lambda. */
import { LocalLogEntry } from './call-handler';
import { LambdaContext } from './lambda-context';
import { RESOURCE_TYPE } from '../../src/wire';
import { Variants } from '../cloudformation/protocol/variants';
import { OldResourceOptions } from '../old-names';
import { PutAttempt, StoreFault } from '../store/response-store';

export interface LocalResourceOptions extends Partial<Variants>, OldResourceOptions {
  /**
   * `Custom::Name` or `AWS::CloudFormation::CustomResource`. A handler of several types goes by it.
   *
   * @default - the type of the handler's contract, else `Custom::Resource`
   */
  readonly resourceType?: string;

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

/** @throws for an option that AWS would refuse */
export function checkOptions({ resourceType, timeout }: LocalResourceOptions): void {
  if (resourceType !== undefined && !RESOURCE_TYPE.test(resourceType)) {
    const allowed = 'Custom::Name or AWS::CloudFormation::CustomResource, at most 60 characters';
    throw new Error(`LocalResource: resourceType must be ${allowed}, got "${resourceType}"`);
  }
  if (timeout !== undefined && !(timeout > 0 && timeout <= MAX_TIMEOUT_SECONDS)) {
    const allowed = `greater than 0 and at most ${MAX_TIMEOUT_SECONDS} seconds`;
    throw new Error(`LocalResource: timeout must be ${allowed}, got ${timeout}`);
  }
}
