/** Chooses, by Lambda's name of the runtime, the program that runs a function on this machine. */
import { resolve } from 'node:path';
import { FunctionDefinition } from '../function-definition';
import { Program } from '../function-process';
import { LambdaHostOptions } from '../lambda-host-options';
import { nodeProgram } from './node/node-program';
import { findPython, Python, pythonProgram } from './python/python-program';

/** Runtimes that run on this machine. */
const RUNNABLE = /^(nodejs\d+\.x|python3\.\d+|provided(\.\w+)?)$/;

export class Programs {
  /** By runtime: looking for one starts processes. */
  private readonly pythons = new Map<string, Python>();
  private readonly foreignNodes = new Set<string>();

  /** @param say told once for each runtime that another Node.js stands for */
  public constructor(
    private readonly options: LambdaHostOptions,
    private readonly say: (message: string) => void,
  ) {}

  /** @throws when functions of this runtime cannot run on this machine */
  public of(definition: FunctionDefinition): Program {
    const { functionName, runtime, refusal, codePath } = definition;
    // The language comes first, because other refusals follow from it.
    const isImage = runtime === '' && refusal !== undefined;
    if (!isImage && !RUNNABLE.test(runtime)) {
      const why = 'functions of nodejs, python and provided (an executable named bootstrap) runtimes can';
      throw new Error(`function ${functionName}: runtime "${runtime}" cannot run on this machine; ${why}`);
    }
    if (refusal !== undefined) throw new Error(`function ${functionName}: ${refusal}`);
    if (runtime.startsWith('python')) return pythonProgram(definition, this.python(functionName, runtime));
    // A missing executable fails the invocation as in Lambda: `Runtime.InvalidEntrypoint`.
    if (runtime.startsWith('provided')) return { command: resolve(codePath, 'bootstrap'), args: [] };
    if (this.options.node === undefined) this.compareNode(runtime);
    return nodeProgram(definition, this.options);
  }

  private compareNode(runtime: string): void {
    const { node } = process.versions;
    if (runtime === `nodejs${parseInt(node)}.x` || this.foreignNodes.has(runtime)) return;
    this.foreignNodes.add(runtime);
    this.say(`functions of ${runtime} run on Node.js ${node} here; --node PATH runs them on another one`);
  }

  private python(functionName: string, runtime: string): Python {
    const found = this.pythons.get(runtime) ?? findPython(`function ${functionName}`, runtime, this.options);
    this.pythons.set(runtime, found);
    return found;
  }
}
