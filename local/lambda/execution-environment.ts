/**
 * An execution environment is a child process with its own Runtime API. It is frozen while it waits for an event.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
import { delimiter } from 'node:path';
import { FunctionDefinition, LATEST, parseFunctionArn } from './function-definition';
import { FunctionProcess, ProcessEnd, ProcessExit } from './function-process';
import { Inspector } from './inspect/inspector';
import { LogLine, newLogStreamName } from './invocation';
import { localizeNodePath } from './layers';
import { Processes, removeFolder } from './processes';
import { RuntimeResponse, RuntimeApi, RuntimeInvocation } from './runtime-api';
import { getOperatingSystem } from '../operating-system';
import { findRelayedArn } from './relays';
import { AWS_APIS } from '../shared/aws-hosts';
import { PROCESS_PHRASES } from '../shared/phrases';
import { Programs } from './runtimes/programs';

/** Returns the environment variables with the credentials of a function's role, or none. */
export type AssumeRole = (definition: FunctionDefinition) => Promise<Readonly<Record<string, string>>>;

/** Returns those of a function's environment variables that refer to secrets, with their values. */
export type ResolveSecrets = (definition: FunctionDefinition) => Promise<Readonly<Record<string, string>>>;

/** The dependencies that all execution environments of a host share. */
export interface EnvironmentDependencies {
  readonly programs: Programs;
  readonly inspector?: Inspector;
  readonly environment: Readonly<Record<string, string>>;
  readonly assumeRole: AssumeRole;
  readonly resolveSecrets: ResolveSecrets;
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
  readonly response?: RuntimeResponse;
}

/** The message that V8 prints when it runs out of memory. */
const HEAP_EXHAUSTED = 'JavaScript heap out of memory';

const KILLED: ProcessExit = { status: null, signal: 'SIGKILL' };

export class ExecutionEnvironment {
  /**
   * Starts the process and its Init phase. Use `endOfPhase` to wait for that phase.
   *
   * @param temporaryFolder the local equivalent of `/tmp`
   * @throws if the host is closed
   */
  public static async start(
    definition: FunctionDefinition,
    dependencies: EnvironmentDependencies,
    temporaryFolder: string,
  ): Promise<ExecutionEnvironment> {
    const secrets = await dependencies.resolveSecrets(definition);
    const credentials = await dependencies.assumeRole(definition);
    const environment = { ...secrets, ...credentials, ...dependencies.environment };

    const start = async (inspectPort?: number): Promise<ExecutionEnvironment> => {
      const api = await RuntimeApi.start();
      try {
        return new ExecutionEnvironment(
          definition,
          { ...dependencies, environment },
          api,
          temporaryFolder,
          inspectPort,
        );
      } catch (error) {
        api.close();
        throw error;
      }
    };

    return dependencies.inspector?.start(definition, start) ?? start();
  }

  public readonly logStreamName = newLogStreamName();
  public readonly process: FunctionProcess;
  private requestId: string | undefined;
  private response: RuntimeResponse | undefined;
  private heapExhausted = false;
  private endPhase?: (end: PhaseEnd) => void;
  private phase: Promise<PhaseEnd>;

  private constructor(
    private readonly definition: FunctionDefinition,
    private readonly dependencies: EnvironmentDependencies,
    private readonly api: RuntimeApi,
    public readonly temporaryFolder: string,
    private readonly inspectPort: number | undefined,
  ) {
    const { programs, environment, processes } = dependencies;
    api.listener = {
      next: () => {
        // Work that the handler left running pauses here, and resumes in the next invocation.
        this.process.freeze();
        this.endPhase?.({ kind: 'next' });
      },
      // Only the first response counts.
      responded: (response) => {
        this.response ??= response;
      },
      initFailed: (body) => this.endPhase?.({ kind: 'init-error', body }),
    };

    const { program, taskRoot } = programs.select(definition, inspectPort);
    const own = { logStreamName: this.logStreamName, runtimeApi: api.endpoint, temporaryFolder, taskRoot };
    this.process = processes.start({
      program,
      folder: taskRoot,
      environment: buildEnvironment(definition, own, environment),
      // The copy is gone when the user reads a stack trace, so paths lead to the original.
      onLine: (stream, line) => this.onLine(stream, line.split(taskRoot).join(definition.codePath)),
    });

    void this.process.ended.then(() => api.close());
    this.phase = this.newPhase();
  }

  /** Kills the process and removes the temporary folder. */
  public async end(): Promise<void> {
    await this.process.kill();
    await removeFolder(this.temporaryFolder);
  }

  /** Kills the process, unless it is handling an event. */
  public abortInit(): void {
    if (this.requestId === undefined) void this.process.kill();
  }

  /** Runs one event. The process is killed unless it then asks for the next event. */
  public async invoke(invocation: RuntimeInvocation): Promise<AttemptEnd> {
    this.requestId = invocation.requestId;
    this.response = undefined;
    this.phase = this.newPhase();
    this.process.thaw();
    this.api.send(invocation);
    const end = await this.endOfPhase(invocation.deadlineMs);
    this.requestId = undefined;
    return { end, response: this.response };
  }

  /** If the process exits, the current phase ends, and so does any later one. */
  private newPhase(): Promise<PhaseEnd> {
    return Promise.race([this.process.ended, new Promise<PhaseEnd>((resolve) => (this.endPhase = resolve))]);
  }

  /** Waits for the current phase to end. The Init phase ends with `next` if the handler was loaded. */
  public async endOfPhase(deadlineMs: number): Promise<PhaseEnd> {
    const { process, definition } = this;
    const leftMs = Math.max(0, deadlineMs - Date.now());
    const timer = setTimeout(() => this.endPhase?.({ kind: 'deadline' }), leftMs);

    // A debugger's copies of the code and its map count as the process's memory.
    const limitMb = this.inspectPort === undefined ? definition.memorySizeMb : Infinity;
    const unwatch = process.watchMemory(limitMb, () => {
      this.endPhase?.({ kind: 'memory', exit: KILLED });
    });

    const end = await this.phase;
    clearTimeout(timer);
    unwatch();

    if (end.kind !== 'next') await process.kill();
    await process.outputRead();
    return this.heapExhausted && end.kind === 'exit' ? { kind: 'memory', exit: end.exit } : end;
  }

  private onLine(stream: 'stdout' | 'stderr', line: string): void {
    const {
      definition: { functionName },
      logStreamName,
      requestId,
    } = this;
    if (stream === 'stderr' && line.includes(HEAP_EXHAUSTED)) this.heapExhausted = true;
    // Lambda's runtimes write a multi-line message as one line, with carriage returns.
    const message = line.replaceAll('\r', '\n');
    this.dependencies.onLog({ functionName, logStreamName, stream, requestId, time: new Date(), message });
  }
}

/**
 * Builds the environment variables of a function's process. Later entries take precedence: the function's own
 * variables, then the region and credentials, which a function may not declare, then `extra`, so that a local run can
 * point to its own database or use a role's credentials, and last the variables that Lambda reserves.
 *
 * Local emulators accept the credentials, and nothing else does. As in Lambda, each execution environment keeps one
 * session token for its lifetime. A fake service can deny that token to simulate a warm environment with stale
 * permissions.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot.html (changes are not always immediately visible)
 * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html
 */
function buildEnvironment(
  definition: FunctionDefinition,
  own: Readonly<Record<'logStreamName' | 'runtimeApi' | 'temporaryFolder' | 'taskRoot', string>>,
  extra: Readonly<Record<string, string>>,
): Record<string, string> {
  const { logStreamName, runtimeApi, temporaryFolder, taskRoot } = own;
  const { region } = parseFunctionArn(definition.functionArn);
  const declared = definition.environment.NODE_PATH;
  // A local run adds its folders, because the function still needs its own.
  const nodePath = [extra.NODE_PATH, declared && localizeNodePath(declared, taskRoot)].filter(Boolean).join(delimiter);

  return {
    PATH: process.env.PATH ?? '/usr/local/bin:/usr/bin:/bin', // A function may run local tools.
    ...getOperatingSystem().createEnvironment(temporaryFolder),
    ...definition.environment,
    AWS_REGION: region,
    AWS_DEFAULT_REGION: region,
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    AWS_SESSION_TOKEN: `test-${logStreamName.replace(/^.*\]/, '')}`,
    ...extra,
    // The alias behind a front is always local, wherever a run sends the other functions' calls.
    ...(findRelayedArn(definition) && {
      AWS_ENDPOINT_URL_LAMBDA: definition.environment.AWS_ENDPOINT_URL_LAMBDA ?? '',
    }),
    ...(nodePath !== '' && { NODE_PATH: nodePath }),
    CUSTOM_RESOURCE_KIT_NETWORK: JSON.stringify({ routes: {}, ...definition.network, awsApis: AWS_APIS }),
    CUSTOM_RESOURCE_KIT_PHRASES: JSON.stringify(PROCESS_PHRASES),
    _HANDLER: definition.handler,
    LAMBDA_TASK_ROOT: taskRoot,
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
