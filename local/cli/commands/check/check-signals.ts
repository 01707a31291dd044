/** Handles the signals that end a check. Their default action would orphan what it has created. */
import { Io } from '../../output/screen';
import { ExitCode } from '../../usage-error';

/**
 * Aborts the check on the first signal, so that it cleans up. Only a further Ctrl+C exits immediately.
 *
 * @returns a function that removes the listeners
 */
export function abortOnSignals(interrupted: AbortController, io: Io): () => void {
  const interrupt = (): void => {
    if (interrupted.signal.aborted) process.exit(ExitCode.INTERRUPTED);
    io.stderr.write('Deleting what the check created. Press Ctrl+C again to exit immediately.\n');
    interrupted.abort(new Error('The check was interrupted.'));
  };
  // A CI job that is cancelled or times out gets SIGTERM, possibly twice: on its own, and with its process group.
  const terminate = (): void => (interrupted.signal.aborted ? undefined : interrupt());

  process.on('SIGINT', interrupt).on('SIGTERM', terminate).on('SIGHUP', terminate);
  return () => void process.off('SIGINT', interrupt).off('SIGTERM', terminate).off('SIGHUP', terminate);
}
