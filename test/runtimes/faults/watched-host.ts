/** The local Lambda host, with what has been observed since the last call of `forget`. */
import { LambdaHost } from '../../../local/lambda/lambda-host';
import type { LambdaHostOptions } from '../../../local/lambda/lambda-host-options';

/** Lambda waits one and then two minutes before it retries a failed event. The matrix does not need to. */
const RETRY_DELAYS_MS = [200, 200];

export class WatchedHost {
  readonly host: LambdaHost;
  private lines: string[] = [];
  private failed = false;

  constructor(options: Pick<LambdaHostOptions, 'node' | 'python' | 'faults' | 'initTimeoutMs'>) {
    this.host = new LambdaHost({
      ...options,
      retryDelaysMs: RETRY_DELAYS_MS,
      observe: ({ outcome }) => {
        this.failed ||= outcome !== 'success';
      },
      log: ({ message }) => void this.lines.push(message),
    });
  }

  /** Everything that the functions logged. */
  get log(): string {
    return this.lines.join('\n');
  }

  /** Whether an invocation failed. */
  get invocationFailed(): boolean {
    return this.failed;
  }

  forget(): void {
    this.lines = [];
    this.failed = false;
  }
}
