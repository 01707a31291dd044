import { CommandName } from './arguments/options';

/** The command line is wrong, or names something that cannot be used. */
export class UsageError extends Error {
  /** @param command whose help shows what is allowed */
  constructor(
    message: string,
    public readonly command?: CommandName,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** What the process tells a CI job. */
export const ExitCode = {
  /** The operation is complete; for `invoke`: the function did what it was asked. */
  COMPLETE: 0,
  /** The stack failed, rolled back or not; for `invoke`: the function failed, or answered `FAILED`. */
  FAILED: 1,
  /** Wrong usage, or a file that cannot be used: no resource was touched. */
  USAGE: 2,
  /** Ctrl+C, as shells report it. */
  INTERRUPTED: 130,
} as const;

export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];
