/** Gives a request that is delivered twice the same answer both times, without working on it again. */
import type { ReceivedRequest } from '../../shared/protocol/request';
import type { Response } from '../../shared/protocol/response';

/** A second delivery comes within minutes. Requests have up to 256 kB, answers 4 kB. */
const MOST_RESPONSES = 50;

/** The answers of this process, which Lambda keeps for a while. */
export class PastAnswers {
  readonly #responses = new Map<string, Promise<Response>>();

  /**
   * Lambda and SNS deliver a request again without any difference.
   *
   * A retried deployment sends the same request with another `ResponseURL`
   * (https://github.com/aws/aws-cdk/issues/35957). That is new work.
   */
  async answerOnce({ asSent, poll }: ReceivedRequest, answer: () => Promise<Response>): Promise<Response> {
    const key = JSON.stringify([asSent, poll]);
    const known = this.#responses.get(key);
    if (known) return known;
    const response = answer();
    this.#responses.set(key, response);
    const [oldest] = this.#responses.keys();
    if (this.#responses.size > MOST_RESPONSES && oldest !== undefined) this.#responses.delete(oldest);
    return response;
  }
}
