/**
 * Runs one function in a pool of execution environments. Each handles one event at a time, and is then reused.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-concurrency.html
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html (failures, and /tmp)
 */
import { Attempt, AttemptReport, toAttemptResult } from './attempt';
import { EnvironmentDependencies, ExecutionEnvironment, PhaseEnd } from './execution-environment';
import { FunctionDefinition } from './function-definition';
import { LambdaHostOptions } from './lambda-host-options';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../../src/wire';

const MS_PER_SECOND = 1000;

/**
 * Lambda's limit for loading a function.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
const INIT_TIMEOUT_MS = 10_000;

/** The concurrency quota of a new AWS account. More processes would also overload a typical local machine. */
const DEFAULT_MAX_CONCURRENCY = 10;

export class FunctionRunner {
  /** The free environments. This includes those whose process has exited, because the next one reuses their folder. */
  private readonly idle: ExecutionEnvironment[] = [];
  /** The environments that have a process, idle or busy. */
  private readonly all = new Set<ExecutionEnvironment>();
  private readonly queue: (() => void)[] = [];
  private readonly running: Attempt[] = [];
  private removed = false;
  private activationMs = 0;
  /** When the function becomes active, in milliseconds since 1970. It is infinite until an event starts activation. */
  private activeAt = 0;

  public constructor(
    public definition: FunctionDefinition,
    private readonly dependencies: EnvironmentDependencies,
    private readonly options: LambdaHostOptions,
  ) {}

  /** Later events use the new definition. Environments of the old one end after their current invocation. */
  public async replace(definition: FunctionDefinition): Promise<void> {
    this.definition = definition;
    await this.endIdle();
  }

  /** Environments end after their current invocation. */
  public async remove(): Promise<void> {
    this.removed = true;
    await this.endIdle();
  }

  public get busy(): boolean {
    return this.running.length > 0;
  }

  /** Whether the event of a running invocation contains the string. */
  public isHandling(id: string): boolean {
    return this.running.some(({ payload }) => payload.includes(id));
  }

  /** Whether every invocation is throttled. */
  public get throttled(): boolean {
    return this.definition.reservedConcurrency === 0;
  }

  /**
   * Kills the processes, so that running invocations end as crashes.
   *
   * @returns the number of processes
   */
  public kill(): number {
    const alive = [...this.all].filter(({ process }) => process.alive);
    for (const { process } of alive) void process.kill();
    return alive.length;
  }

  /** Deactivates the function. It becomes active again `activationMs` after the next event arrives. */
  public async deactivate(activationMs: number): Promise<void> {
    this.activationMs = activationMs;
    this.activeAt = Infinity;
    await this.endIdle();
  }

  public get inactive(): boolean {
    return Date.now() < this.activeAt;
  }

  /** Returns how long an event must wait for its first attempt. The first call starts the activation. */
  public waitMs(): number {
    if (this.throttled) return Infinity;
    if (this.activeAt === Infinity) this.activeAt = Date.now() + this.activationMs;
    return Math.max(0, this.activeAt - Date.now());
  }

  /** Ends the environments that are free. */
  public async endIdle(): Promise<void> {
    await Promise.all(this.idle.splice(0).map(async (environment) => environment.end()));
  }

  /**
   * Runs an event as soon as an environment is available. Resolves when that environment is free again or has ended.
   *
   * @throws if the host is closed
   */
  public async run(attempt: Attempt): Promise<AttemptReport> {
    while (this.running.length >= this.concurrency()) await new Promise<void>((resolve) => this.queue.push(resolve));
    this.running.push(attempt);
    try {
      return await this.runNow(attempt);
    } finally {
      this.running.splice(this.running.indexOf(attempt), 1);
      this.queue.shift()?.();
    }
  }

  /** The limit is at least 1, so that events that were accepted before the function was throttled still run. */
  private concurrency(): number {
    const { maximumConcurrency = DEFAULT_MAX_CONCURRENCY } = this.options;
    return Math.max(1, Math.min(maximumConcurrency, this.definition.reservedConcurrency ?? Infinity));
  }

  private async runNow(attempt: Attempt): Promise<AttemptReport> {
    const { definition } = this;
    const { timeoutSeconds, initTimeoutMs } = this.chooseTimeouts();
    const last = this.idle.pop();
    const warm = last?.process.alive === true ? last : undefined;
    // Lambda resets an environment after a crash or a timeout, and the reset does not clear /tmp.
    const folder = last?.temporaryFolder ?? this.dependencies.processes.createFolder();

    let environment = warm ?? (await this.start(definition, folder));
    let init: PhaseEnd = { kind: 'next' };
    if (warm === undefined) init = await environment.endOfPhase(Date.now() + initTimeoutMs);

    const started = Date.now();
    const deadlineMs = started + timeoutSeconds * MS_PER_SECOND;
    if (init.kind !== 'next') {
      // Lambda retries a failed Init phase within the invocation, under the function's timeout.
      environment = await this.start(definition, folder);
      init = await environment.endOfPhase(deadlineMs);
    }

    const payload = replaceUrls(definition, attempt.payload);
    const ended = init.kind === 'next' ? await environment.invoke({ ...attempt, payload, deadlineMs }) : { end: init };
    const { logStreamName } = environment;

    // The next process needs the debugger's port.
    const isReused = definition === this.definition && !this.removed && this.dependencies.inspector === undefined;
    if (isReused) this.idle.push(environment);
    else await environment.end();

    const result = toAttemptResult(attempt.requestId, timeoutSeconds, ended);
    return { ...result, durationMs: Date.now() - started, logStreamName, coldStart: warm === undefined };
  }

  /** With a debugger, every function has as long as a request can have, because it may be waiting for a paused one. */
  private chooseTimeouts(): Readonly<Record<'timeoutSeconds' | 'initTimeoutMs', number>> {
    if (this.dependencies.inspector !== undefined) {
      return {
        timeoutSeconds: MAX_SERVICE_TIMEOUT_SECONDS,
        initTimeoutMs: MAX_SERVICE_TIMEOUT_SECONDS * MS_PER_SECOND,
      };
    }
    const { initTimeoutMs = INIT_TIMEOUT_MS } = this.options;
    return { timeoutSeconds: this.definition.timeoutSeconds, initTimeoutMs };
  }

  private async start(definition: FunctionDefinition, folder: string): Promise<ExecutionEnvironment> {
    const environment = await ExecutionEnvironment.start(definition, this.dependencies, folder);
    this.all.add(environment);
    void environment.process.ended.then(() => this.all.delete(environment));
    return environment;
  }
}

/** A custom runtime's connections cannot be rerouted, so the URLs in its events are replaced with local ones. */
function replaceUrls({ runtime, network }: FunctionDefinition, event: string): string {
  const urls = runtime.startsWith('provided') ? Object.entries(network?.replacedUrls ?? {}) : [];
  return urls.reduce((json, [url, localUrl]) => json.replaceAll(url, localUrl), event);
}
