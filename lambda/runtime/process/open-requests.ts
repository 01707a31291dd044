/**
 * Notices requests that a method has begun and did not await: Lambda stops the process after the answer,
 * and nobody learns what became of them.
 *
 * @see https://nodejs.org/api/diagnostics_channel.html#http
 * @see https://undici.nodejs.org/#/docs/api/DiagnosticsChannel
 */
import { lastingChannel } from '../../shared/channel';
import { isNonEmptyString, toRecord } from '../../shared/values';

/** Requests without a response, by invocation. */
const watches = new Set<Map<unknown, string>>();

export interface RequestWatch {
  /** Call it before the answer is sent, because the look-up of a host takes less time than the answer. */
  methodsReturned(): void;
  /** @returns who has not responded in time */
  end(): readonly string[];
}

export function watchRequests(): RequestWatch {
  const wasLookingUp = isLookingUpAHost();
  let respondents: readonly string[] = [];
  const open = new Map<unknown, string>();
  watches.add(open);
  const begun = (message: unknown): void => {
    const { request } = toRecord(message);
    const { origin, host, path } = toRecord(request);
    // Lambda's runtime client reports a crash. That is no request of the handler.
    if (isNonEmptyString(path) && path.startsWith('/2018-06-01/runtime/')) return;
    // In tests, several invocations may share a process: nobody can tell whose request it is.
    if (watches.size === 1) open.set(request, isNonEmptyString(origin) ? new URL(origin).host : String(host));
  };
  const responded = (message: unknown): void => void open.delete(toRecord(message).request);
  const listeners = Object.entries({
    'http.client.request.start': begun,
    'http.client.response.finish': responded,
    'undici:request:create': begun,
    'undici:request:headers': responded,
    'undici:request:error': responded,
  });
  for (const [name, listener] of listeners) lastingChannel(name).subscribe(listener);
  return {
    methodsReturned: () => {
      if (watches.size === 1 && !wasLookingUp && isLookingUpAHost()) respondents = ['a server'];
    },
    end: () => {
      for (const [name, listener] of listeners) lastingChannel(name).unsubscribe(listener);
      watches.delete(open);
      const hosts = [...open].flatMap(([request, host]) => (toRecord(request).destroyed ? [] : host));
      return hosts.length > 0 ? [...new Set(hosts)] : respondents;
    },
  };
}

/**
 * A client of a database begins with the look-up of its host. Open connections, timers and files tell
 * nothing, because pools and the AWS SDK use them in the background.
 */
function isLookingUpAHost(): boolean {
  return process.getActiveResourcesInfo().includes('GetAddrInfoReqWrap');
}
