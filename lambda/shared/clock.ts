/** The clock of a ready-made resource, which tests replace. */
export interface Clock {
  now(): number;
  /** @throws when the signal is aborted */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}
