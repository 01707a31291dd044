/** Tracks a host's work, and keeps the process alive while there is any. */

/** The timer only has to exist, so it should never fire. */
const KEEP_ALIVE_MS = 2 ** 30;

export class Activity {
  private readonly running = new Set<Promise<unknown>>();

  /** Runs `work`, and tracks it until it settles. */
  public async track<T>(work: () => Promise<T>): Promise<T> {
    const started = work();
    const keepAlive = setInterval(() => undefined, KEEP_ALIVE_MS);
    this.running.add(started);

    try {
      return await started;
    } finally {
      this.running.delete(started);
      clearInterval(keepAlive);
    }
  }

  /** Resolves when there is no work. */
  public async idle(): Promise<void> {
    while (this.running.size > 0) await Promise.allSettled(this.running);
  }
}
