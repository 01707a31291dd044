/**
 * One execution environment: a child process with its Runtime API, frozen whenever it waits for an event.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
import { FunctionDefinition, LATEST, parseFunctionArn } from './function-definition';
import { FunctionProcess, ProcessEnd, ProcessExit } from './function-process';
import { LogLine, newLogStreamName } from './invocation';
import { Processes, removeFolder } from './processes';
import { RuntimeAnswer, RuntimeApi, RuntimeInvocation } from './runtime-api';
import { Programs } from './runtimes/programs';

/** What every environment of a host needs. */
export interface EnvironmentDependencies {
  readonly programs: Programs;
  readonly environment: Readonly<Record<string, string>>;
  readonly processes: Processes;
  readonly onLog: (line: LogLine) => void;
}

/** How the Init phase or an invocation ended. */
export type PhaseEnd =
  | ProcessEnd
  | { readonly kind: 'next' | 'deadline' }
  | { readonly kind: 'init-error'; readonly body: string }
  | { readonly kind: 'memory'; readonly exit: ProcessExit };

/** How an attempt ended. */
export interface AttemptEnd {
  readonly end: PhaseEnd;
  readonly answer?: RuntimeAnswer;
}

/** Printed by V8 when it gives up for want of memory. */
const HEAP_EXHAUSTED = 'JavaScript heap out of memory';

const KILLED: ProcessExit = { status: null, signal: 'SIGKILL' };

export class ExecutionEnvironment {
  /**
   * Starts the process, and with it the Init phase: see `endOfPhase`.
   *
   * @param temporaryFolder stands for `/tmp`
   * @throws when the host is closed
   */
  public static async start(
    definition: FunctionDefinition,
    dependencies: EnvironmentDependencies,
    temporaryFolder: string,
  ): Promise<ExecutionEnvironment> {
    const api = await RuntimeApi.start();
    try {
      return new ExecutionEnvironment(definition, dependencies, api, temporaryFolder);
    } catch (error) {
      api.close();
      throw error;
    }
  }

  public readonly logStreamName = newLogStreamName();
  public readonly process: FunctionProcess;
  private requestId: string | undefined;
  private answer: RuntimeAnswer | undefined;
  private heapExhausted = false;
  private endPhase?: (end: PhaseEnd) => void;
  private phase: Promise<PhaseEnd>;

  private constructor(
    private readonly definition: FunctionDefinition,
    private readonly dependencies: EnvironmentDependencies,
    private readonly api: RuntimeApi,
    public readonly temporaryFolder: string,
  ) {
    const { programs, environment, processes } = dependencies;
    api.listener = {
      next: () => {
        // What the handler left running stops here and goes on in the next invocation.
        this.process.signal('SIGSTOP');
        this.endPhase?.({ kind: 'next' });
      },
      // The first answer counts.
      answered: (answer) => {
        this.answer ??= answer;
      },
      initFailed: (body) => this.endPhase?.({ kind: 'init-error', body }),
    };
    const own = { logStreamName: this.logStreamName, runtimeApi: api.endpoint, temporaryFolder };
    this.process = processes.start({
      program: programs.of(definition),
      folder: definition.codePath,
      environment: childEnvironment(definition, own, environment),
      onLine: (stream, text) => this.onLine(stream, text),
    });
    void this.process.ended.then(() => api.close());
    this.phase = this.newPhase();
  }

  /** Ends the process and removes the temporary folder. */
  public async end(): Promise<void> {
    await this.process.kill();
    await removeFolder(this.temporaryFolder);
  }

  /** Runs one event; a process that did not come back for the next one has been killed. */
  public async invoke(invocation: RuntimeInvocation): Promise<AttemptEnd> {
    this.requestId = invocation.requestId;
    this.answer = undefined;
    this.phase = this.newPhase();
    this.process.signal('SIGCONT');
    this.api.send(invocation);
    const end = await this.endOfPhase(invocation.deadlineMs);
    this.requestId = undefined;
    return { end, answer: this.answer };
  }

  /** The end of the process ends every phase, those too that begin after it. */
  private newPhase(): Promise<PhaseEnd> {
    return Promise.race([this.process.ended, new Promise<PhaseEnd>((resolve) => (this.endPhase = resolve))]);
  }

  /** After the Init phase it is `next` when the handler was loaded. */
  public async endOfPhase(deadlineMs: number): Promise<PhaseEnd> {
    const { process, definition } = this;
    const leftMs = Math.max(0, deadlineMs - Date.now());
    const timer = setTimeout(() => this.endPhase?.({ kind: 'deadline' }), leftMs);
    const unwatch = process.watchMemory(definition.memorySizeMb, () => {
      this.endPhase?.({ kind: 'memory', exit: KILLED });
    });
    const end = await this.phase;
    clearTimeout(timer);
    unwatch();
    if (end.kind !== 'next') await process.kill();
    await process.outputRead();
    return this.heapExhausted && end.kind === 'exit' ? { kind: 'memory', exit: end.exit } : end;
  }

  private onLine(stream: 'stdout' | 'stderr', text: string): void {
    const {
      definition: { functionName },
      logStreamName,
      requestId,
    } = this;
    if (stream === 'stderr' && text.includes(HEAP_EXHAUSTED)) this.heapExhausted = true;
    // Lambda's runtimes write a message of several lines as one, with carriage returns.
    const message = text.replaceAll('\r', '\n');
    this.dependencies.onLog({ functionName, logStreamName, stream, requestId, time: new Date(), message });
  }
}

/**
 * The environment variables of a function's process. Later members win: the function's own variables, then
 * region and credentials, which no function may declare, then `extra` (whoever runs a stack locally decides
 * where its database is), then what only Lambda can know.
 *
 * Every local stand-in for AWS accepts the credentials, and nothing else does. Each environment keeps a
 * session token of its own for life, as in Lambda: a stand-in that denies a token plays the warm environment
 * whose permissions are stale (https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot.html, "Changes that I
 * make are not always immediately visible").
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html
 */
function childEnvironment(
  definition: FunctionDefinition,
  own: Readonly<Record<'logStreamName' | 'runtimeApi' | 'temporaryFolder', string>>,
  extra: Readonly<Record<string, string>>,
): Record<string, string> {
  const { logStreamName, runtimeApi, temporaryFolder } = own;
  const { region } = parseFunctionArn(definition.functionArn);
  return {
    PATH: process.env.PATH ?? '/usr/local/bin:/usr/bin:/bin', // a function may start this machine's tools
    LANG: 'en_US.UTF-8',
    TZ: ':UTC',
    TMPDIR: temporaryFolder,
    ...definition.environment,
    AWS_REGION: region,
    AWS_DEFAULT_REGION: region,
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    AWS_SESSION_TOKEN: `test-${logStreamName.replace(/^.*\]/, '')}`,
    ...extra,
    CUSTOM_RESOURCE_KIT_NETWORK: JSON.stringify(definition.network ?? { routes: {} }),
    _HANDLER: definition.handler,
    LAMBDA_TASK_ROOT: definition.codePath,
    AWS_LAMBDA_RUNTIME_API: runtimeApi,
    AWS_LAMBDA_INITIALIZATION_TYPE: 'on-demand',
    AWS_LAMBDA_FUNCTION_NAME: definition.functionName,
    AWS_LAMBDA_FUNCTION_VERSION: LATEST,
    AWS_LAMBDA_FUNCTION_MEMORY_SIZE: String(definition.memorySizeMb),
    AWS_LAMBDA_LOG_GROUP_NAME: definition.logGroupName,
    AWS_LAMBDA_LOG_STREAM_NAME: logStreamName,
    AWS_EXECUTION_ENV: `AWS_Lambda_${definition.runtime}`,
  };
}
