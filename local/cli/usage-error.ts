import { CommandName } from './arguments/options';

/** An argument is invalid, or names a file or stack that cannot be used. */
export class UsageError extends Error {
  /** @param command the command whose help the error refers to */
  constructor(
    message: string,
    public readonly command?: CommandName,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** An error after resources may have been changed, such as a rejected template of the second stack. */
export class LateError extends Error {}

/** The exit codes of the CLI. */
export const ExitCode = {
  /** The operation succeeded. For `invoke`, the function succeeded. */
  COMPLETE: 0,
  /**
   * The stack failed, even if it rolled back, or an error stopped the command halfway. For `invoke`, the function
   * failed or responded with `FAILED`. For `check`, a bug was seen.
   */
  FAILED: 1,
  /** An argument or a file is invalid. No resource was changed. Also, `check` could not check the handler. */
  USAGE: 2,
  /** Ctrl+C, for which shells report the same code, or SIGTERM or SIGHUP. */
  INTERRUPTED: 130,
} as const;

export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];
