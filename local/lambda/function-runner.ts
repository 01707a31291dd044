/**
 * Runs one function: as many execution environments as it needs at the same time, each for one event at a time, used again when free.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-concurrency.html
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html (failures, and /tmp)
 */
import { AttemptResult, attemptResult } from './attempt';
import { EnvironmentDependencies, ExecutionEnvironment, PhaseEnd } from './execution-environment';
import { FunctionDefinition } from './function-definition';
import { InvocationRecord } from './invocation';
import { LambdaHostOptions } from './lambda-host-options';
import { RuntimeInvocation } from './runtime-api';

const MS_PER_SECOND = 1000;

/**
 * Lambda's limit for loading a function.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
const INIT_TIMEOUT_MS = 10_000;

/** The concurrency of a new AWS account; a laptop does not start more processes well. */
const MAXIMUM_CONCURRENCY = 10;

/** One event to run. */
export type Attempt = Pick<RuntimeInvocation, 'requestId' | 'invokedFunctionArn' | 'payload'>;

/** What became of it, and where. */
export type AttemptReport = AttemptResult & Pick<InvocationRecord, 'durationMs' | 'coldStart' | 'logStreamName'>;

export class FunctionRunner {
  /** Also those whose process has ended: the next process starts with their temporary folder. */
  private readonly idle: ExecutionEnvironment[] = [];
  /** Those that have a process, idle or not. */
  private readonly all = new Set<ExecutionEnvironment>();
  private readonly queue: (() => void)[] = [];
  private running = 0;
  private removed = false;
  private activationMs = 0;
  /** Time in milliseconds; infinite until an event begins the activation. */
  private activeAt = 0;

  public constructor(
    public definition: FunctionDefinition,
    private readonly dependencies: EnvironmentDependencies,
    private readonly options: LambdaHostOptions,
  ) {}

  /** Later events run the new definition; environments of the old one end after what they run. */
  public async replace(definition: FunctionDefinition): Promise<void> {
    this.definition = definition;
    await this.endIdle();
  }

  /** Environments end after what they run. */
  public async remove(): Promise<void> {
    this.removed = true;
    await this.endIdle();
  }

  public get busy(): boolean {
    return this.running > 0;
  }

  /** Whether every invocation is refused. */
  public get throttled(): boolean {
    return this.definition.reservedConcurrency === 0;
  }

  /** Kills the processes as if they had crashed; what they run ends accordingly. @returns how many there were */
  public kill(): number {
    const alive = [...this.all].filter(({ process }) => process.alive);
    for (const { process } of alive) void process.kill();
    return alive.length;
  }

  /** Makes the function inactive until an event has come, and this time has passed. */
  public async deactivate(activationMs: number): Promise<void> {
    this.activationMs = activationMs;
    this.activeAt = Infinity;
    await this.endIdle();
  }

  public get inactive(): boolean {
    return Date.now() < this.activeAt;
  }

  /** How long an event has to wait for its first attempt; the first one begins the activation. */
  public waitMs(): number {
    if (this.throttled) return Infinity;
    if (this.activeAt === Infinity) this.activeAt = Date.now() + this.activationMs;
    return Math.max(0, this.activeAt - Date.now());
  }

  /** Ends the environments that are free. */
  private async endIdle(): Promise<void> {
    await Promise.all(this.idle.splice(0).map(async (environment) => environment.end()));
  }

  /**
   * Runs an event when an environment is free or may be started; resolves when the environment is free again or gone.
   *
   * @throws when the host is closed
   */
  public async run(attempt: Attempt): Promise<AttemptReport> {
    while (this.running >= this.concurrency()) await new Promise<void>((resolve) => this.queue.push(resolve));
    this.running += 1;
    try {
      return await this.runNow(attempt);
    } finally {
      this.running -= 1;
      this.queue.shift()?.();
    }
  }

  /** At least one: what was taken before the function was throttled still runs. */
  private concurrency(): number {
    const { maximumConcurrency = MAXIMUM_CONCURRENCY } = this.options;
    return Math.max(1, Math.min(maximumConcurrency, this.definition.reservedConcurrency ?? Infinity));
  }

  private async runNow(attempt: Attempt): Promise<AttemptReport> {
    const {
      definition,
      options: { initTimeoutMs = INIT_TIMEOUT_MS },
    } = this;
    const { timeoutSeconds } = definition;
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
      // A failed Init phase runs again within the invocation, for as long as the function may run.
      environment = await this.start(definition, folder);
      init = await environment.endOfPhase(deadlineMs);
    }
    const payload = reachable(definition, attempt.payload);
    const ended = init.kind === 'next' ? await environment.invoke({ ...attempt, payload, deadlineMs }) : { end: init };
    const { logStreamName } = environment;
    if (definition === this.definition && !this.removed) this.idle.push(environment);
    else await environment.end();
    const result = attemptResult(attempt.requestId, timeoutSeconds, ended);
    return { ...result, durationMs: Date.now() - started, logStreamName, coldStart: warm === undefined };
  }

  private async start(definition: FunctionDefinition, folder: string): Promise<ExecutionEnvironment> {
    const environment = await ExecutionEnvironment.start(definition, this.dependencies, folder);
    this.all.add(environment);
    void environment.process.ended.then(() => this.all.delete(environment));
    return environment;
  }
}

/** Nobody can lead the connections of a runtime of the function's own: events name addresses on this machine. */
function reachable({ runtime, network }: FunctionDefinition, event: string): string {
  const urls = runtime.startsWith('provided') ? Object.entries(network?.replacedUrls ?? {}) : [];
  return urls.reduce((text, [url, onThisMachine]) => text.replaceAll(url, onThisMachine), event);
}
