/**
 * Observes a thing with a shell command of the user's.
 *
 * A miss counts only from a command that has proven that it can tell a thing from none. The survey is that proof: the
 * command must show each new thing, and miss it before and afterwards. From then on, a failure that the survey has not
 * seen stops the check.
 */
import { exec } from 'node:child_process';
import { isOnlyTooShort, Reading, readRun, Run, summarizeFailure } from './observe-run';
import { tryParseJson } from '../../shared/json';
import { listScalars } from '../values/shown-values';

const TIMEOUT_MS = 60_000;

/** The command says nothing about the thing. */
export class CommandFailure extends Error {}

/** The command has failed by itself. That may be due to an ID that the check has only guessed. */
export class InvalidCommand extends CommandFailure {}

export class ObserveCommand {
  /** The Region of the stack that is being deployed or checked. */
  public region: string | undefined;
  private last: Run = { end: 0, stdout: '', stderr: '' };
  private readonly readings = new Set<Reading>();
  /** The unclear failures with which the command reports a missing thing. */
  private readonly knownMisses = new Set<string>();
  private isProven = false;

  /** @param environment variables in addition to the shell's */
  constructor(
    private readonly command: string,
    private readonly environment: Readonly<Record<string, string>>,
  ) {}

  /** @returns the output, parsed if it is JSON. Undefined if the thing does not exist */
  async observe(id: string, properties: object): Promise<unknown> {
    const values = [id, ...listScalars(properties).map(([, value]) => value)];
    const isNew = (run: Run): boolean =>
      readRun(run) === 'unclear' && !this.knownMisses.has(summarizeFailure(run, values));

    let run = await this.run(id, properties);
    // A missing thing is still missing in a second run, while throttling may be over.
    if (isNew(run)) run = await this.run(id, properties);

    const reading = readRun(run);
    this.last = run;
    this.readings.add(reading);

    if (reading === 'thing') return tryParseJson(run.stdout);
    // The messages do not repeat the command, which may contain a token.
    if (reading === 'stopped') {
      // Node.js sends this signal at the timeout.
      const limit = run.end === 'SIGTERM' ? `. It has ${TIMEOUT_MS / 1000} seconds` : '';
      throw new CommandFailure(this.quote(`The --observe command was stopped${limit}`));
    }
    if (reading === 'invalid' || (this.isProven && isNew(run))) throw this.describeInvalid();
    if (reading === 'unclear') this.knownMisses.add(summarizeFailure(run, values));
    return undefined;
  }

  /** Looks for an existing thing. If the command can say "not found", no other failure shows that an ID is free. */
  async search(id: string, properties: object): Promise<unknown> {
    const found = await this.observe(id, properties).catch((error: unknown) => {
      // That shows neither that the ID is free, nor that the command is invalid.
      if (error instanceof InvalidCommand && isOnlyTooShort(this.last)) throw new Error('The ID is too short.');
      throw error;
    });
    if (readRun(this.last) === 'unclear' && this.readings.has('absent')) throw this.describeInvalid();
    return found;
  }

  /**
   * Runs a series of searches. Until the command first says "not found", an unclear failure passes for a miss. If it
   * says so later, that failure may have been throttling, so the searches run again.
   */
  async settle<T>(runSearches: () => Promise<T>): Promise<T> {
    const wasClear = this.readings.has('absent');
    const result = await runSearches();
    if (wasClear || !this.readings.has('absent') || !this.readings.has('unclear')) return result;
    this.knownMisses.clear();
    return runSearches();
  }

  /** @returns why the misses so far may as well come from a broken command. It may contain secrets */
  describeDoubt(): string | undefined {
    if (this.readings.has('absent') || !this.readings.has('unclear')) return undefined;
    return this.quote('The --observe command fails without saying "not found"');
  }

  /** @throws unless the miss of a thing that has just been created is the handler's fault */
  expectTrusted(thing: string, logged: string): void {
    if (this.readings.has('thing') && readRun(this.last) === 'absent') return;
    throw new CommandFailure(
      [
        this.quote(`The Create of ${thing} succeeded, but the --observe command does not show it`),
        ...(logged === '' ? [] : [logged]),
        'Try the command on a thing that exists. If it works, the Create created nothing or returned a different ID.',
        'If the thing existed before, the Create may have overwritten it.',
      ].join('\n'),
    );
  }

  /** Ends the survey. */
  markProven(): void {
    this.isProven = true;
  }

  /** The result may contain secrets, so only `runCheck` may show it. */
  quoteLastError(): string {
    return this.last.stderr === '' ? '' : `\nThe command printed: ${this.last.stderr}`;
  }

  private describeInvalid(): InvalidCommand {
    const fix =
      'Correct the command. If this is how it reports a missing thing, make it print nothing and succeed instead.';
    return new InvalidCommand(`${this.quote('The check cannot run the --observe command')}\n${fix}`);
  }

  private quote(problem: string): string {
    const { end } = this.last;
    return `${problem} (${typeof end === 'number' ? `exit code ${end}` : end}).${this.quoteLastError()}`;
  }

  /** The ID and the properties are passed as variables, so that they do not become part of the command. */
  private async run(id: string, properties: object): Promise<Run> {
    const env = {
      ...process.env,
      // GNU programs then report errors in English, whatever the locale.
      LANGUAGE: 'en',
      ...this.getAwsVariables(),
      ...this.environment,
      PHYSICAL_ID: id,
      PROPERTIES: JSON.stringify(properties),
    };

    return new Promise((resolve) => {
      const child = exec(this.command, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) => {
        const end = error === null ? 0 : (error.signal ?? (error.killed ? 'SIGTERM' : error.code) ?? 'unknown');
        resolve({ end, stdout: stdout.trim(), stderr: stderr.trim() });
      });
      child.stdin?.end();
    });
  }

  /** In another Region of the emulator, or without credentials, the command would miss an existing thing. */
  private getAwsVariables(): NodeJS.ProcessEnv {
    if (this.environment.AWS_ENDPOINT_URL === undefined) return {};
    const credentials = { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test', AWS_SESSION_TOKEN: undefined };
    return { ...credentials, AWS_PROFILE: undefined, AWS_REGION: this.region, AWS_DEFAULT_REGION: this.region };
  }
}
