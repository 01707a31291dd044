/** Observes a thing with a shell command of the user's. */
import { exec } from 'node:child_process';
import { tryParseJson } from '../json';
import { getOperatingSystem } from '../operating-system';

const TIMEOUT_MS = 60_000;

/** The command has not run to its end, so it says nothing about the thing. */
export class CommandFailure extends Error {}

export class ObserveCommand {
  /** What the command last printed to stderr. */
  private lastError = '';

  /** The Region of the stack that is being deployed or checked. */
  public region: string | undefined;

  /** @param environment variables in addition to the shell's */
  constructor(
    private readonly command: string,
    private readonly environment: Readonly<Record<string, string>>,
  ) {}

  /**
   * The ID and the properties are passed as variables, so that they do not become part of the command.
   *
   * @returns the output, parsed if it is JSON. Undefined if there is none, or if the command fails
   */
  async observe(id: string, properties: object): Promise<unknown> {
    const env = {
      ...process.env,
      ...this.getAwsVariables(),
      ...this.environment,
      PHYSICAL_ID: id,
      PROPERTIES: JSON.stringify(properties),
    };
    return new Promise((resolve, reject) => {
      const child = exec(this.command, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) => {
        this.lastError = stderr.trim();
        if (error === null) return resolve(stdout.trim() === '' ? undefined : tryParseJson(stdout.trim()));
        const hasRun = typeof error.code === 'number' && !getOperatingSystem().isNotStarted(this.command, error.code);
        if (hasRun) return resolve(undefined);
        // The error's own message repeats the command, which may contain a token.
        const problem =
          typeof error.code === 'number'
            ? `The shell cannot run the command of --observe (exit code ${error.code}). Check its spelling and permissions.`
            : `The command of --observe was stopped (${error.signal ?? error.code}). It has ${TIMEOUT_MS / 1000} seconds.`;
        reject(new CommandFailure(`${problem}${this.quoteLastError()}`));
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

  /** The result may contain secrets, so only `runCheck` may show it. */
  quoteLastError(): string {
    return this.lastError === '' ? '' : `\nThe command printed: ${this.lastError}`;
  }
}
