/** The jobs that a `DeployTask` can run. */
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { HandlerJobOptions } from './handler-job-options';
import {
  CodeBuildJobOptions,
  EcsTaskJobOptions,
  LambdaFunctionJobOptions,
  StateMachineJobOptions,
} from './job-options';
import { BoundJob, JobScope } from './private/bound-job';
import { bindBuild } from './private/build-job';
import { bindContainer } from './private/container-job';
import { bindFunction, bindStateMachine } from './private/execution-job';
import { bindHandler } from './private/handler-job';
import { ProviderHandler } from '../packaging/provider-handler';
import { warnOfLostTokens } from '../private/lost-tokens';

/** What a `DeployTask` runs. It must be in the same account and region as the task. */
export class Job {
  /**
   * Creates a function for an ordinary Lambda handler, invokes it, and waits for its result.
   *
   * The Lambda handler fails the job by throwing an error, or by a result that reports a failure (see `expect`). The
   * fields of its result are the outputs. The job runs again when its bundle, files, environment or payload change. To
   * give the function further permissions, grant them to the `DeployTask`.
   *
   * Limits: the function can run for up to 30 minutes, and its result can have up to 256 KB.
   *
   * @param handler the code, such as `ProviderHandler.fromEntry('lib/migrate.ts', { files: ['migrations'] })`
   */
  public static fromHandler(handler: ProviderHandler, options: HandlerJobOptions = {}): Job {
    return new Job('lambda', options, (where) => bindHandler(where, handler, options));
  }

  /**
   * Invokes a function, in any language, and waits for its result.
   *
   * The function can run for its full timeout. It fails the job by throwing an error, or by a result that reports a
   * failure (see `expect`). The fields of its result are the outputs.
   *
   * Limits: the result can have up to 256 KB. Lambda cannot stop an invocation that has started.
   *
   * @param fn the function, or one of its aliases or versions
   */
  public static lambdaFunction(fn: lambda.IFunction, options: LambdaFunctionJobOptions = {}): Job {
    return new Job('lambda', options, (where) => bindFunction(where, fn, options));
  }

  /**
   * Runs a task in Amazon ECS, and waits for it to stop.
   *
   * The job fails unless the container exits with 0. The task gets the tags of its task definition.
   *
   * Limits: it has no outputs.
   */
  public static ecsTask(options: EcsTaskJobOptions): Job {
    return new Job('ecs', options, (where) => bindContainer(where, options));
  }

  /**
   * Runs a build in CodeBuild, and waits for it to end.
   *
   * Its outputs are the `exported-variables` of the buildspec. If the project has an `autoRetryLimit`, the last retry
   * counts.
   *
   * @param project a project that can be started on its own, so not a `PipelineProject`
   */
  public static codeBuild(project: codebuild.IProject, options: CodeBuildJobOptions = {}): Job {
    return new Job('codebuild', options, (where) => bindBuild(where, project, options));
  }

  /**
   * Runs an execution of a state machine, and waits for it to end.
   *
   * Its outputs are the fields of the execution's output. A failed execution is not started again, so give the states
   * their own `Retry`. If an imported state machine has a customer managed key, let the task's `handlerRole` use it.
   *
   * @param stateMachine a Standard workflow
   */
  public static stateMachine(stateMachine: sfn.IStateMachine, options: StateMachineJobOptions = {}): Job {
    return new Job('states', options, (where) => bindStateMachine(where, stateMachine, options));
  }

  /** The service that runs the job, as it appears in ARNs: `lambda`, `ecs`, `codebuild` or `states`. */
  public readonly service: string;

  private constructor(
    service: string,
    private readonly options: object,
    private readonly bind: (where: JobScope) => BoundJob,
  ) {
    this.service = service;
  }

  /** @internal */
  public _bind(where: JobScope): BoundJob {
    warnOfLostTokens(where.task, this.options, `${where.prop}.`);
    return this.bind(where);
  }
}
