/** What a `DeployTask` needs from each service that runs jobs. */
import { createRequire } from 'node:module';
import type { TransientFailure } from './transient-failures';

export interface Job {
  /** How messages name the job, such as `The build`. */
  readonly name: string;
  /** Whether `stop` also ends the work. Lambda cannot stop an invocation. */
  readonly isStoppable: boolean;
  /**
   * @param runId marks the job, so that `listRunning` finds it
   * @param token is the same if the request is delivered twice, which then starts one job
   * @returns the job's ID
   */
  start(runId: string, token: string): Promise<string>;
  describe(id: string): Promise<JobState>;
  /** Returns the IDs of the running jobs with this mark. */
  listRunning(runId: string): Promise<readonly string[]>;
  stop(id: string, reason: string): Promise<void>;
}

export type JobState =
  /** The service does not know the job, as can happen just after its start. */
  | { readonly status: 'missing' }
  | { readonly status: 'running'; readonly link: string }
  | { readonly status: 'succeeded'; readonly link: string; readonly result?: unknown }
  /** With a `transientFailure`, nothing has run. */
  | {
      readonly status: 'failed';
      readonly link: string;
      readonly cause: string;
      readonly transientFailure?: TransientFailure;
    };

/** The packages of the AWS SDK that jobs use. Only their types are imported, because Lambda provides them. */
interface Packages {
  'cloudwatch-logs': typeof import('@aws-sdk/client-cloudwatch-logs');
  codebuild: typeof import('@aws-sdk/client-codebuild');
  ecs: typeof import('@aws-sdk/client-ecs');
  lambda: typeof import('@aws-sdk/client-lambda');
  sfn: typeof import('@aws-sdk/client-sfn');
}

/** Loads late, because a client takes most of a cold start. `import` would not look where Lambda has it. */
export function loadSdk<Name extends keyof Packages>(name: Name): Packages[Name] {
  return createRequire(__filename)(`@aws-sdk/client-${name}`);
}

export const CLIENT_CONFIG = {
  // In a VPC without a route to the service, the connection would hang until the function times out.
  requestHandler: { connectionTimeout: 3_000 },
  // Parallel deployments share the account's quota of calls. Each start has a token, so it can be repeated.
  maxAttempts: 6,
} as const;
