/** The options of each kind of `Job`. */
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import { AwsResponseCheck } from '../aws-call/aws-api-call';

/** Options for a job that has a result: a function's return value, an execution's output, or a build's exported variables. */
export interface JobResultOptions {
  /**
   * Conditions on the result, such as `[{ path: 'statusCode', values: ['200'] }]`. The job fails unless it meets all of
   * them, and the stack's events then show the field.
   *
   * The path `''` is the whole result. A boolean is `'true'` or `'false'`, also in Python. An empty list accepts every
   * result without a warning. A change makes the job run again, except with `Runs.ONCE`.
   *
   * @default - a common sign of failure fails the job, such as `{ statusCode: 500 }`, `{ ok: false }` or `{ error }`. In
   * a rollback it is only logged, like `false`, a list of `errors`, and a 404 in `onDestroy`
   */
  readonly expect?: AwsResponseCheck[];
}

/** Options for `Job.lambdaFunction`. */
export interface LambdaFunctionJobOptions extends JobResultOptions {
  /**
   * The function's event: any JSON value, which may contain tokens.
   *
   * Step Functions decodes a string of JSON, so `'{"a":1}'` arrives as an object, and `'7'` as a number.
   *
   * It cannot contain secrets, because CloudFormation shows it. Pass the name or ARN of a secret instead.
   *
   * @default {}
   */
  readonly payload?: any;
}

/** Options for `Job.stateMachine`. */
export interface StateMachineJobOptions extends JobResultOptions {
  /**
   * The execution's input: any JSON value, which may contain tokens.
   *
   * It cannot contain secrets, because CloudFormation shows it. Pass the name or ARN of a secret instead.
   *
   * @default {}
   */
  readonly input?: any;
}

/** Options for `Job.codeBuild`. */
export interface CodeBuildJobOptions extends JobResultOptions {
  /**
   * Environment variables for this build, in addition to the project's.
   *
   * They cannot be secret, because CloudFormation shows them. Define secret variables in the project.
   *
   * @default - only the project's variables
   */
  readonly environment?: { [name: string]: string };

  /**
   * The commit, branch or tag to build, or the version of the S3 object.
   *
   * @default - the project's source version, or else the latest
   */
  readonly sourceVersion?: string;
}

/** Options for `Job.ecsTask`. */
export interface EcsTaskJobOptions {
  /** The cluster to run in. */
  readonly cluster: ecs.ICluster;

  /** What to run. It can be a service's task definition, with another `command`. If you import it, pass both roles. */
  readonly taskDefinition: ecs.ITaskDefinition;

  /**
   * The container that gets `command` and `environment`, and whose exit code counts.
   *
   * It must be essential, so that the task stops when it exits. It is required for an imported task definition.
   *
   * @default - the first essential container
   */
  readonly containerName?: string;

  /**
   * The command to run, such as `['rails', 'db:migrate']`.
   *
   * @default - the container's own command
   */
  readonly command?: string[];

  /**
   * Environment variables, in addition to the container's.
   *
   * They cannot be secret, because CloudFormation shows them. Define secrets in the container.
   *
   * @default - only the container's variables
   */
  readonly environment?: { [name: string]: string };

  /**
   * The subnets to run in. Requires the `awsvpc` network mode, which Fargate uses.
   *
   * @default - the cluster's private subnets with egress. Without those, a Fargate task runs in the public subnets,
   * and otherwise in the isolated ones
   */
  readonly vpcSubnets?: ec2.SubnetSelection;

  /**
   * The security groups to run with, such as those of the service. Requires the `awsvpc` network mode.
   *
   * @default - a new security group that allows all outbound traffic. It is available as the `DeployTask`'s
   * `connections`
   */
  readonly securityGroups?: ec2.ISecurityGroup[];

  /**
   * Whether a Fargate task gets a public IP address.
   *
   * @default - only in public subnets, where it could not pull its image without one
   */
  readonly assignPublicIp?: boolean;

  /**
   * The capacity providers to run on.
   *
   * @default - Fargate if the task definition supports it. Otherwise the cluster's default strategy, or its instances
   */
  readonly capacityProviderStrategies?: ecs.CapacityProviderStrategy[];

  /**
   * The platform version of a Fargate task.
   *
   * @default FargatePlatformVersion.LATEST
   */
  readonly platformVersion?: ecs.FargatePlatformVersion;

  /**
   * How many of the last lines of the container's log a failure reason shows, from 1 to 20.
   *
   * Everyone who can read the stack's events sees them. The container must use the `awslogs` driver.
   *
   * @default - the reason has the exit code and a link to the log
   */
  readonly logLinesInReason?: number;
}
