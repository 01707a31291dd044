/** What a function and the packaging of its handler pass to each other. */
import type * as lambda from 'aws-cdk-lib/aws-lambda';
import type { WrapperSettings } from '../../wire/deploy-task';

/**
 * What a handler needs to know about its function.
 *
 * @internal
 */
export interface HandlerContext {
  /** The provider's `runtime`, if it has one. */
  readonly runtime?: lambda.Runtime;
  /** Whether it is the ordinary Lambda handler of a job, which receives no requests from CloudFormation. */
  readonly isJob?: boolean;
  /** Set if the code needs the wrapper that sets `DATABASE_URL`. */
  readonly database?: WrapperSettings;
  readonly hasLayers: boolean;
  /** Whether the provider has a `totalTimeout`. Without one, the handler's `poll` is never called. */
  readonly isPolled: boolean;
}

/**
 * The function props that a handler determines.
 *
 * @internal
 */
export interface HandlerConfig {
  readonly code: lambda.Code;
  readonly handler: string;
  readonly runtime: lambda.Runtime;
}

/** The end of a sentence about a handler. */
export const LACKS_TOTAL_TIMEOUT =
  'has a poll method, which requires totalTimeout on the provider. Set it to how long the work can take.';
