/**
 * What `DeployTask` and its methods (lambda/deploy-task/) agree on.
 *
 * Frozen, as index.ts is: a rollback runs an older bundle on newer resources.
 */
import type { SentCheck } from './aws-call';

export const DEPLOY_TASK_TYPE = 'Custom::DeployTask';

/** Set only in local deployments: the endpoint that knows their stacks, even if the function's other calls go to AWS. */
export const LOCAL_STACKS_VARIABLE = 'CUSTOM_RESOURCE_KIT_STACKS';

/**
 * The `StackStatusReason` of every local stack, whose status is never stale. The CLI's `check` and `invoke` send
 * requests to a stable stack, and each would otherwise wait for a status that fits.
 */
export const LOCAL_STATUS_REASON = 'Simulated by cdk-custom-resource-kit';

/**
 * How long CloudFormation waits beyond the job's timeout. The last poll is at most 30 seconds before CloudFormation
 * stops waiting (lambda/shared/protocol/poll.ts), so there is always a poll that finds the job overdue and stops it.
 */
export const STOP_RESERVE_SECONDS = 60;

/** The resource's properties. None has the name of a property of `AwsCall`, whose function they share. */
export interface SentTask extends SentHints {
  readonly job: SentJob;
  /** When the job runs. Every deployment is `change`, with the time of synthesis in `rerunOn`. */
  readonly runs: 'change' | 'once' | 'destroy';
  /** Changes with the job's code or definition. */
  readonly version?: unknown;
  readonly rerunOn?: readonly unknown[];
  readonly runOnRollback?: boolean;
  readonly timeoutSeconds: number;
  /** The `OutputType` of each field of the job's result, by path. */
  readonly outputTypes?: Readonly<Record<string, string>>;
}

/** These enclose what a `version` has in place of a secret attribute. Versions before 0.12.0 had the value itself. */
export const SECRET_START = '<secret>';
export const SECRET_END = '</secret>';

/** Further facts about the job. They are not part of the run ID, and most tasks have none of them. */
export interface SentHints {
  /** The ARNs of the functions that a state machine invokes, and that the same deployment may be updating. */
  readonly functions?: readonly string[];
  /** The other containers whose end stops the ECS task. */
  readonly essentialSidecars?: readonly string[];
  /** Never read. It changes the template with a task definition or database of another stack, so that it is deployed. */
  readonly definitionHash?: string;
}

/** A change of any member, except for `settings`, makes the job run again. */
export type SentJob = SentExecution | SentContainer | SentBuild;

/** An execution of a state machine. A function is invoked by a state machine, too. */
export interface SentExecution {
  readonly kind: 'execution';
  readonly stateMachineArn: string;
  /** Set if the state machine only invokes this function. Its input is then `{ functionArn, payload: input }`. */
  readonly functionArn?: string;
  readonly input?: unknown;
  /** Conditions on the result. Bundles before 0.4.0 ignore it. */
  readonly expect?: readonly SentCheck[];
  readonly settings?: {
    /** The function's log group, if it is known. */
    readonly logGroup?: string;
  };
}

/** A task in Amazon ECS. */
export interface SentContainer {
  readonly kind: 'container';
  readonly taskDefinition: string;
  /** The container whose exit code counts. */
  readonly container: string;
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly settings: {
    readonly cluster: string;
    readonly launchType?: 'FARGATE' | 'EXTERNAL';
    readonly platformVersion?: string;
    readonly capacityProviderStrategy?: readonly SentCapacityProvider[];
    readonly network?: SentNetwork;
    readonly log?: SentLog;
  };
}

export interface SentCapacityProvider {
  readonly capacityProvider: string;
  readonly weight?: number;
  readonly base?: number;
}

export interface SentNetwork {
  readonly subnets: readonly string[];
  readonly securityGroups: readonly string[];
  readonly assignPublicIp: 'ENABLED' | 'DISABLED';
}

/** Where the `awslogs` driver writes. */
export interface SentLog {
  readonly group: string;
  readonly streamPrefix: string;
  readonly region: string;
  /** How many of the last lines a failure reason shows. */
  readonly lines?: number;
}

/** A build in CodeBuild. */
export interface SentBuild {
  readonly kind: 'build';
  readonly projectName: string;
  readonly sourceVersion?: string;
  readonly expect?: readonly SentCheck[];
  readonly environment?: Readonly<Record<string, string>>;
}

/**
 * The environment variables of a job with a database, which its wrapper reads (lambda/database/). They count for the
 * job's version. They are not libpq's variables, which would fill the gaps of a local `DATABASE_URL`.
 */
export const DATABASE_VARIABLES = {
  host: 'CUSTOM_RESOURCE_KIT_DB_HOST',
  port: 'CUSTOM_RESOURCE_KIT_DB_PORT',
  name: 'CUSTOM_RESOURCE_KIT_DB_NAME',
  secret: 'CUSTOM_RESOURCE_KIT_DB_SECRET',
  /** The author's handler, which the wrapper calls. */
  handler: 'CUSTOM_RESOURCE_KIT_HANDLER',
} as const;

/** The wrapper's file name in the job's asset, without the extension. */
export const DATABASE_WRAPPER = 'custom_resource_kit_database';

/** The JSON file beside the wrapper. Unlike a variable, it does not count for the job's version. */
export interface WrapperSettings {
  /** Whether the app has passed `databaseName`. */
  readonly isNameGiven: boolean;
}
