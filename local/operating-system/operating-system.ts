import { ChildProcess, SpawnOptions } from 'node:child_process';

/** A program and its arguments. */
export interface Command {
  readonly command: string;
  readonly args: readonly string[];
}

/** What a local run does differently on each operating system. */
export interface OperatingSystem {
  /** The options that start a function's process. Its standard output and error are pipes. */
  readonly functionOptions: SpawnOptions;

  /** The files that run before a function's code. */
  readonly preloads: Readonly<Record<'node' | 'python', readonly string[]>>;

  /**
   * The program that cleans up after a host's process has ended. Each line of its input lists the PIDs of all
   * functions. When the input ends, it kills them, and removes the folder that is appended to its arguments.
   */
  readonly watchdog: Command;

  /** The folder of a Python virtual environment that has its programs. */
  readonly venvPrograms: string;

  /** Whether it starts a script by its `#!` line. */
  readonly startsScripts: boolean;

  /** The architecture of the Linux programs that it starts, as Lambda names it. Undefined if it starts none. */
  readonly linuxArchitecture?: string;

  /** Returns the variables that give a function Lambda's time zone and encoding, and its own temporary folder. */
  createEnvironment(temporaryFolder: string): Readonly<Record<string, string>>;

  /** Pauses a function that has asked for its next event. */
  freeze(child: ChildProcess): void;

  /** Resumes a function for its next event. */
  thaw(child: ChildProcess): void;

  /** Kills a function, and the processes that it has started. */
  kill(child: ChildProcess): void;

  /** Starts `npx`. */
  spawnNpx(args: readonly string[], options: SpawnOptions): ChildProcess;

  /** Returns the shell's syntax for the variable, if the command refers to it in a syntax that the shell ignores. */
  correctVariable(command: string, name: string): string | undefined;
}
