/**
 * `--inspect`: decides which process gets the debugger's port.
 *
 * | a process starts, and                | it                                            |
 * |--------------------------------------|-----------------------------------------------|
 * | the user has pressed Ctrl+C          | runs                                          |
 * | it runs Python                       | runs, and a message names what to use instead |
 * | it has no source map                 | runs. It is a library's, as the responder is  |
 * | a function or a program has the port | runs, with a message                          |
 * | otherwise                            | waits for a debugger                          |
 *
 * A process never waits for the port, because the function that has it may be waiting for that process. Instead,
 * requests are sent one at a time (inspected-provider.ts), and each process ends after one invocation.
 */
import { createServer } from 'node:net';
import { listMappedFiles, SourceLinker } from './source-maps';
import { getErrorMessage } from '../../shared/json';
import { CodeCopies } from '../code-copies';
import { FunctionDefinition } from '../function-definition';

const PYTHON_ADVICE =
  '--inspect does not apply to Python. To debug a handler, call it in a test with LocalResource of ' +
  'custom_resource_kit.testing, and use breakpoint() or your editor.';

/** What the inspector needs of an execution environment. */
interface Environment {
  readonly process: { readonly ended: Promise<unknown> };
  /** Kills the process, unless it is handling an event. */
  abortInit(): void;
}

export class Inspector {
  private readonly linker = new SourceLinker((message) => this.logOnce(message));
  private readonly logged = new Set<string>();
  /** The function that has the port. */
  private holder: { readonly functionName: string; environment?: Environment } | undefined;
  private isReleased = false;
  private hasWaited = false;

  public constructor(
    private readonly port: number,
    private readonly copies: CodeCopies,
    private readonly log: (message: string) => void,
  ) {}

  /** @param start starts the environment. With a port, its process waits for a debugger there */
  public async start<T extends Environment>(
    definition: FunctionDefinition,
    start: (port?: number) => Promise<T>,
  ): Promise<T> {
    const { functionName, runtime, codePath } = definition;
    if (this.isReleased) return start();
    if (runtime.startsWith('python')) this.logOnce(`${functionName} runs without a debugger. ${PYTHON_ADVICE}`);
    const files = runtime.startsWith('nodejs') ? listMappedFiles(codePath) : [];
    if (files.length === 0) return start();

    const obstacle = await this.reserve(functionName);
    if (obstacle !== undefined) {
      this.log(`${functionName} runs without a debugger. ${obstacle}`);
      return start();
    }

    try {
      this.linker.link(files, codePath, this.copies.resolveTaskRoot(definition));
      return this.hold(functionName, await start(this.port));
    } catch (error) {
      this.holder = undefined;
      throw error;
    }
  }

  /** Resolves when the process that has the port has ended. It may still be paused after its response. */
  public async waitWhileHeld(): Promise<void> {
    await this.holder?.environment?.process.ended;
  }

  /** Lets all functions run without a debugger. Lambda starts a function again if its Init phase is interrupted. */
  public release(): void {
    this.isReleased = true;
    this.holder?.environment?.abortInit();
    this.log('Functions no longer wait for a debugger. If one is paused, continue it or detach the debugger.');
  }

  /** Explains why the option has had no effect, if it has had none. */
  public reportIfUnused(): void {
    if (this.hasWaited || this.isReleased) return;
    this.log(
      'No function waited for a debugger. --inspect applies to Node.js functions with a source map, as from ' +
        'ProviderHandler.fromEntry, and none of them ran. For other functions and ready-made resources, read the logs, ' +
        'which a deployment shows with --logs.',
    );
  }

  /** @returns why the function cannot have the port, or undefined if it now has it */
  private async reserve(functionName: string): Promise<string | undefined> {
    if (this.holder !== undefined) {
      return `${this.holder.functionName} has the port. To debug both, run each with invoke --inspect.`;
    }
    this.holder = { functionName };
    const problem = await findPortProblem(this.port);
    if (problem !== undefined) this.holder = undefined;
    return problem;
  }

  private hold<T extends Environment>(functionName: string, environment: T): T {
    this.holder = { functionName, environment };
    this.hasWaited = true;
    void environment.process.ended.then(() => (this.holder = undefined));
    // Ctrl+C may have come while the process was starting.
    if (this.isReleased) environment.abortInit();
    else this.log(`${functionName} is waiting for a debugger at 127.0.0.1:${this.port}.`);
    return environment;
  }

  private logOnce(message: string): void {
    if (!this.logged.has(message)) this.log(message);
    this.logged.add(message);
  }
}

/** Returns why a function could not listen on the port. Node.js would then run it without waiting. */
export async function findPortProblem(port: number): Promise<string | undefined> {
  const server = createServer((socket) => socket.destroy());
  return new Promise((resolve) => {
    server.once('error', (error) =>
      resolve(`Cannot use port ${port} (${getErrorMessage(error)}). Pass another one, and use it in your debugger.`),
    );
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(undefined)));
  });
}
