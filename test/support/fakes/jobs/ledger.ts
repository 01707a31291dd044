/** The jobs of all fake services, and how each of them goes on. */
import type { Build } from '@aws-sdk/client-codebuild';
import type { Failure, Task } from '@aws-sdk/client-ecs';
import type { DescribeExecutionOutput } from '@aws-sdk/client-sfn';

/** How a job goes on. Without any of these, it is running when it is first described, and has then succeeded. */
export interface Course {
  /** How often it is described as running. With `Infinity`, it runs until it is stopped. */
  readonly polls?: number;
  /** How often the service does not know it before that. */
  readonly missing?: number;
  /** The fields of the task, the build or the execution when it has ended by itself. */
  readonly task?: Task;
  readonly build?: Build;
  readonly execution?: Partial<DescribeExecutionOutput>;
  /** Why ECS does not place the task. */
  readonly failures?: Failure[];
  /** What the container has logged. */
  readonly log?: readonly string[];
}

export interface Start {
  readonly action: 'RunTask' | 'StartBuild' | 'StartExecution';
  readonly id: string;
  /** The idempotency token, or the name of an execution. */
  readonly token?: string;
  /** The parameters of the call, as JSON. */
  readonly request: string;
}

export class FakeJob {
  state: 'running' | 'stopping' | 'stopped' | 'ended' = 'running';
  #descriptions = 0;

  constructor(
    readonly start: Start,
    readonly course: Course,
  ) {}

  get isRunning(): boolean {
    return this.state === 'running' || this.state === 'stopping';
  }

  /** Lets time pass for one description. A job that is being stopped is still described as running once. */
  advance(): FakeJob['state'] | 'missing' {
    const { polls = 1, missing = 0 } = this.course;
    this.#descriptions += 1;
    if (this.state === 'stopping') {
      this.state = 'stopped';
      return 'stopping';
    }
    if (this.#descriptions <= missing) return 'missing';
    if (this.state === 'running' && this.#descriptions > missing + polls) this.state = 'ended';
    return this.state;
  }

  stop(): void {
    if (this.state === 'running') this.state = 'stopping';
  }
}

export class Ledger {
  readonly jobs: FakeJob[] = [];
  /** Why ECS has not placed a task, by token. */
  readonly declined = new Map<string | undefined, Failure[]>();
  /** Decides how a job goes on when it is started. */
  chooseCourse: (start: Start) => Course = () => ({});

  /** @returns the job that was started with this token, or else a new one */
  start(start: Start, course = this.chooseCourse(start)): FakeJob {
    const { action, token } = start;
    const earlier = this.list(action).find((job) => token !== undefined && job.start.token === token);
    if (earlier !== undefined) return earlier;
    const job = new FakeJob(start, course);
    this.jobs.push(job);
    return job;
  }

  list(action: Start['action']): FakeJob[] {
    return this.jobs.filter(({ start }) => start.action === action);
  }

  find(id: string | undefined): FakeJob | undefined {
    return this.jobs.find(({ start }) => start.id === id);
  }
}

/** An error of a service, by the name that its model gives it. */
export class ServiceError extends Error {
  constructor(
    override readonly name: string,
    message: string,
  ) {
    super(message);
  }
}

/** The partition and region of a call. */
export interface Place {
  formatArn(service: string, resource: string): string;
}
