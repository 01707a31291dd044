/** What a question is, and which verdict follows from its answer. */
import type { Account } from './account';
import type { ProbeStack } from './probe';
import type { Verdict } from './verdict';

export interface Answer {
  /** What was observed. */
  readonly did: string;
  /** The name of the reading that it confirms, or undefined if the question could not be answered. */
  readonly reading?: string;
}

export interface Question {
  /** Names the part, its stack, and the entry in the file that `local/` reads. */
  readonly id: string;
  readonly question: string;
  readonly readings: Readonly<Record<string, string>>;
  /** The readings under which the library does not do what its manual describes. */
  readonly refutedBy: readonly string[];
  /** The reading that `local/` follows, or undefined if it does not simulate this behaviour. */
  readonly local?: string;
  /** Why an emulator cannot answer. */
  readonly emulatorLacks?: (typeof GAPS)[keyof typeof GAPS];
  /** Its stack has this library's constructs, so their Deletes must succeed. */
  readonly usesLibrary?: true;
  /** Estimates for AWS. They default to those of a small stack. */
  readonly minutes?: number;
  readonly cents?: number;
  /** @param workspace a temporary folder, which all parts share */
  ask(stack: ProbeStack, workspace: string): Promise<Answer>;
}

/** test/emulators/ministack/README.md lists how the emulator differs from AWS. */
export const GAPS = {
  cleanup: 'The emulator reports no cleanup after an update, and restores the template only after that of a rollback',
  concurrency: 'The emulator creates one resource after the other',
  containers: 'The emulator runs no containers',
  destinations: 'The emulator calls no destinations for a custom resource',
  express: 'The emulator ignores express mode',
  policies: 'The emulator enforces no bucket policy',
  retries: 'The emulator cannot update a stack that has failed without rollback',
  rotation: 'The emulator rotates no secrets',
  runtimes: "The emulator does not run Lambda's runtimes",
  signatures: 'The emulator does not sign a ResponseURL',
} as const;

/**
 * | the answer                               | verdict |
 * |------------------------------------------|---------|
 * | is an emulator's, which lacks what is asked | not run |
 * | has none of the question's readings      | FAILED  |
 * | has a reading that refutes the library   | FAILED  |
 * | has another reading                      | passed  |
 */
export function judgeAnswer(
  { id, readings, refutedBy, emulatorLacks }: Question,
  { did, reading }: Answer,
  { isEmulator }: Pick<Account, 'isEmulator'>,
): Verdict {
  if (isEmulator && emulatorLacks !== undefined) return { id, result: 'not run', note: `${emulatorLacks} (${did})` };
  if (reading === undefined || !Object.hasOwn(readings, reading)) {
    return { id, result: 'FAILED', note: `Not answered: ${did}` };
  }
  if (refutedBy.includes(reading)) return { id, result: 'FAILED', note: `Not what the library needs: ${did}`, reading };
  return { id, result: 'passed', note: did, reading };
}
