/** Gives a request that is delivered twice the same response both times, without calling the handler again. */
import type { ReceivedRequest } from '../../shared/protocol/request';
import type { Response } from '../../shared/protocol/response';

/** A duplicate arrives within minutes. Each entry holds a request of up to 256 KB and a response of up to 4 KB. */
const MAX_RESPONSES = 50;

/** The recent responses of this process, which Lambda reuses for later invocations. */
export class ResponseCache {
  readonly #responses = new Map<string, Promise<Response>>();

  /**
   * When Lambda or SNS delivers a request again, the event is identical.
   *
   * A retried deployment sends the same request with a different `ResponseURL`
   * (https://github.com/aws/aws-cdk/issues/35957), and must be handled again.
   */
  async getOrCompute({ asSent, poll }: ReceivedRequest, compute: () => Promise<Response>): Promise<Response> {
    const key = JSON.stringify([asSent, poll]);
    const known = this.#responses.get(key);
    if (known) return known;
    const response = compute();
    this.#responses.set(key, response);
    const [oldest] = this.#responses.keys();
    if (this.#responses.size > MAX_RESPONSES && oldest !== undefined) this.#responses.delete(oldest);
    return response;
  }
}
