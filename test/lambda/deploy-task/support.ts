/**
 * Runs the function of `DeployTask` in this process, with AWS's own clients, against the fakes in
 * test/support/fakes/jobs.
 */
import { createHandler } from '../../../lambda/router/handler';
import type { LambdaHandler } from '../../../lambda/runtime';
import { LocalResource, type LocalResourceOptions } from '../../../local';
import type { SentBuild, SentContainer, SentExecution, SentJob, SentTask } from '../../../src/wire/deploy-task';
import { JobServices, type Course } from '../../support/fakes/jobs';
import type { SimulatedAws, SimulatedCall } from '../../support/fakes/simulated-aws';
import { useSimulatedAws } from '../aws-call/support';

export class World {
  services = new JobServices();

  constructor(readonly aws: SimulatedAws) {}

  /** What CloudFormation reports for the stack. */
  readStackStatus = (): string => 'UPDATE_IN_PROGRESS';
  /** Returns a response in place of the service's. */
  intercept: (call: SimulatedCall) => object | undefined = () => undefined;

  /** The state of each job so far. */
  get states(): string[] {
    return this.services.jobs.map(({ state }) => state);
  }

  /** Sets the course of the jobs that start from now on. */
  play(course: Course): void {
    this.services.chooseCourse = () => course;
  }

  reset(): void {
    Object.assign(this, new World(this.aws));
    process.env.AWS_REGION = 'eu-west-1';
    this.aws.respond = (call) => this.intercept(call) ?? this.respond(call);
  }

  private respond(call: SimulatedCall): object {
    if (call.action === 'DescribeStacks') return { Stacks: { member: { StackStatus: this.readStackStatus() } } };
    return this.services.respond(call);
  }
}

export function useWorld(): World {
  const world = new World(useSimulatedAws());
  beforeEach(() => world.reset());
  return world;
}

/** The function's timeout, in seconds. */
export const TIMEOUT = 300;

/** Within an invocation, time passes while the function sleeps. */
export function aHandler(onSleep: (ms: number) => unknown = () => {}): LambdaHandler {
  return async (event, context) => {
    let slept = 0;
    const sleep = async (ms: number): Promise<void> => {
      slept += ms;
      await onSleep(ms);
    };
    return createHandler({ now: () => Date.now() + slept, sleep })(event, context);
  };
}

export function aResource(options: LocalResourceOptions = {}): LocalResource {
  return new LocalResource(aHandler(), { timeout: TIMEOUT, ...options });
}

/**
 * Each request arrives after this delay, as when Lambda is throttled:
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
 */
export function aLateResource(delayMs: number): LocalResource {
  const deps = { now: () => Date.now() + delayMs, sleep: async (ms: number) => void (delayMs += ms) };
  return new LocalResource(createHandler(deps), { timeout: TIMEOUT });
}

export function aTask(job: SentJob, overrides: Partial<SentTask> = {}): SentTask {
  return { job, runs: 'change', timeoutSeconds: 3540, ...overrides };
}

export const LOG = { group: '/shop/app', streamPrefix: 'web', region: 'eu-west-1' };

export function aContainer(settings: Partial<SentContainer['settings']> = {}, version = 'v1'): SentContainer {
  return {
    kind: 'container',
    taskDefinition: 'arn:aws:ecs:eu-west-1:123456789012:task-definition/app:1',
    container: 'app',
    command: ['migrate', version],
    settings: { cluster: 'arn:aws:ecs:eu-west-1:123456789012:cluster/shop', ...settings },
  };
}

export function aBuild(version = 'v1'): SentBuild {
  return { kind: 'build', projectName: 'site', environment: { VERSION: version } };
}

export function anExecution(version = 'v1'): SentExecution {
  const stateMachineArn = 'arn:aws:states:eu-west-1:123456789012:stateMachine:Import';
  return { kind: 'execution', stateMachineArn, input: { version } };
}

export function anInvocation(version = 'v1'): SentExecution {
  return { ...anExecution(version), functionArn: 'arn:aws:lambda:eu-west-1:123456789012:function:Seed' };
}

export interface Kind {
  readonly name: string;
  /** The action that starts it. */
  readonly start: string;
  readonly job: (version?: string) => SentJob;
  /** The course of a job with this result. A task has none. */
  readonly returning?: (result: Readonly<Record<string, unknown>>) => Course;
}

export const CONTAINER: Kind = { name: 'a task', start: 'RunTask', job: (version) => aContainer({}, version) };

export const BUILD: Kind = {
  name: 'a build',
  start: 'StartBuild',
  job: aBuild,
  returning: (result) => ({
    build: { exportedEnvironmentVariables: Object.entries(result).map(([name, one]) => ({ name, value: `${one}` })) },
  }),
};

export const EXECUTION: Kind = {
  name: 'an execution',
  start: 'StartExecution',
  job: anExecution,
  returning: (result) => ({ execution: { output: JSON.stringify(result) } }),
};

export const INVOCATION: Kind = {
  name: 'a function',
  start: 'StartExecution',
  job: anInvocation,
  returning: (Payload) => ({ execution: { output: JSON.stringify({ Payload, StatusCode: 200 }) } }),
};

export const KINDS = [CONTAINER, BUILD, EXECUTION, INVOCATION];

/** The course of a job of any kind that fails. */
export const FAILING: Course = {
  task: { containers: [{ name: 'app', exitCode: 1 }] },
  build: { buildStatus: 'FAILED' },
  execution: { status: 'FAILED', output: undefined, error: 'Error' },
};

export const ENDLESS: Course = { polls: Infinity };

export const DENIED = { error: 'AccessDeniedException', message: 'No identity-based policy allows the action' };
