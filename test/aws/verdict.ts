/** How a part of a run ended. */
export interface Verdict {
  readonly id: string;
  readonly result: 'passed' | 'FAILED' | 'not run';
  /** Why it failed, or what the emulator could not do. */
  readonly note: string;
  /** The duration of the first deployment, if CloudFormation itself performed it. */
  readonly seconds?: number;
  readonly modelledSeconds?: number;
  /** The answer to a question. */
  readonly reading?: string;
}
