/** The options of `Job.fromHandler`. */
import { Duration } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { JobDatabase } from './job-database';
import { LambdaFunctionJobOptions } from './job-options';

/** Options for `Job.fromHandler`. */
export interface HandlerJobOptions extends LambdaFunctionJobOptions {
  /**
   * The PostgreSQL database that the job finds in `DATABASE_URL`, with TLS. Requires `vpc`.
   *
   * The function may connect to the database and read its secret. Your code is loaded once the database responds. The
   * job runs again if the database is replaced, even with `Runs.ONCE`. Adding this option also runs it again.
   *
   * The code must be from `fromPython`, or an async function from `fromEntry`. The function needs a NAT gateway or an
   * endpoint for Secrets Manager. In a local deployment, set `DATABASE_URL` yourself.
   *
   * @default - the job has no `DATABASE_URL`
   */
  readonly database?: JobDatabase;

  /**
   * The function's environment variables.
   *
   * A change runs the job again, unless the value comes from another stack by a weak reference.
   *
   * Do not put secrets here. Use `secretArns` instead.
   *
   * @default - only the variables of `secretArns`
   */
  readonly environment?: { [name: string]: string };

  /**
   * The secrets that the job reads, by the name of an environment variable.
   *
   * Each variable holds the secret's ARN, not its value, and the function is granted permission to read the secret.
   * For a secret of the same account and region that is imported without its complete ARN, it holds the name. In a
   * VPC, the function needs a NAT gateway or an endpoint for Secrets Manager.
   *
   * Import a secret with `Secret.fromSecretNameV2`, or by its complete ARN. With `fromSecretPartialArn`, a name that
   * ends in a hyphen and six characters loses that ending, so a job for `prod/db-secret` reads `prod/db`.
   *
   * @default - no secrets
   */
  readonly secretArns?: { [name: string]: secretsmanager.ISecret };

  /**
   * The VPC to run the function in.
   *
   * @default - the function does not run in your VPC
   */
  readonly vpc?: ec2.IVpc;

  /**
   * The subnets to run the function in. Requires `vpc`.
   *
   * @default - the VPC's default selection, which is its private subnets
   */
  readonly vpcSubnets?: ec2.SubnetSelection;

  /**
   * The function's security groups. Requires `vpc`.
   *
   * If the app has a rule between one of them and the group of `database` or of a target of `connectsTo`, it is not
   * added again. A missing rule goes into the group's stack, or into the task's stack if that would cause a cycle.
   *
   * @default - a new security group that allows all outbound traffic. It is available as the `DeployTask`'s
   * `connections`
   */
  readonly securityGroups?: ec2.ISecurityGroup[];

  /**
   * Whether the app already has all security group rules for `database` and `connectsTo`, in both directions.
   *
   * The job then adds none, and waits for the app's. Set this if the database admits the whole VPC, for example, or if
   * the rules are managed outside the app.
   *
   * On a deployed job, this deletes the rules that it has added, which can also revoke an identical rule of the app. So
   * first deploy `RemovalPolicy.RETAIN` on each rule with the description "The job of a DeployTask". Use an aspect,
   * because they are added during synthesis. Then set this, and deploy the stack of those rules before the server's,
   * with `--exclusively`. `docs/internals/deploy-task.md` has the code.
   *
   * @default false
   */
  readonly securityGroupsHaveRules?: boolean;

  /**
   * What the function may connect to on its default port, such as a cache or MySQL. Requires `vpc`.
   *
   * The target can be in an earlier stack. For another port, or an RDS Proxy, pass an `ec2.Connections` with the
   * target's `securityGroups` and a `defaultPort`.
   *
   * @default - no rules are added
   */
  readonly connectsTo?: ec2.IConnectable[];

  /**
   * How long the function can run, as a whole number of seconds up to 30 minutes.
   *
   * More than 15 minutes may be unavailable outside the commercial Regions, and the CDK's own validation rejects it
   * unless you acknowledge `CloudFormation-Validate::E3717`.
   *
   * @default - 15 minutes, or the `DeployTask`'s `timeout` if that is shorter
   */
  readonly timeout?: Duration;

  /**
   * The function's memory in MB, from 128 to 10240.
   *
   * @default 512
   */
  readonly memorySize?: number;

  /**
   * The function's processor architecture.
   *
   * @default Architecture.X86_64
   */
  readonly architecture?: lambda.Architecture;

  /**
   * The function's Lambda runtime.
   *
   * @default - the same as for a `ResourceProvider` with this code
   */
  readonly runtime?: lambda.Runtime;

  /**
   * Up to 5 layers to add to the function.
   *
   * @default - no layers
   */
  readonly layers?: lambda.ILayerVersion[];

  /**
   * How long the function's log group retains log events.
   *
   * @default RetentionDays.TWO_WEEKS
   */
  readonly logRetention?: logs.RetentionDays;

  /**
   * Additional options for the underlying `lambda.Function`, such as `role`, `logGroup`, `tracing` or `filesystem`.
   *
   * Synthesis fails if you set one that is also an option of the job, or one for asynchronous invocations.
   *
   * @default - no additional options
   */
  readonly functionOptions?: lambda.FunctionOptions;
}
