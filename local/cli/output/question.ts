/** Asks the user on a terminal. */
import { createInterface } from 'node:readline';

/** @returns the line that the user enters. It is empty if the input ends or the signal fires first */
export async function ask(question: string, signal: AbortSignal): Promise<string> {
  if (signal.aborted || process.stdin.readableEnded) return '';

  process.stderr.write(question);
  // The terminal keeps editing the line itself, so Ctrl+C stays a signal for the command's own listener.
  const lines = createInterface({ input: process.stdin, terminal: false, signal });
  return new Promise<string>((resolve) => {
    const end = (): void => {
      process.stderr.write('\n');
      resolve('');
    };

    lines.once('close', end).once('error', end);
    lines.once('line', (line) => {
      lines.off('close', end);
      resolve(line);
    });
  }).finally(() => lines.close());
}

export function isYes(reply: string): boolean {
  return /^y(?:es)?$/i.test(reply.trim());
}
