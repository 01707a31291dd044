/**
 * Detects network requests that a method started but did not await. Lambda freezes the process after the response, so
 * their outcome would never be known.
 *
 * @see https://nodejs.org/api/diagnostics_channel.html#http
 * @see https://undici.nodejs.org/#/docs/api/DiagnosticsChannel
 */
import { getPersistentChannel } from '../../shared/channel';
import { isNonEmptyString, toRecord } from '../../shared/values';

/** The requests in flight and their hosts, for each invocation. */
const watches = new Set<Map<unknown, string>>();

export interface RequestWatch {
  /** Call this before sending the response, because a DNS lookup usually finishes sooner than the response is sent. */
  methodsReturned(): void;
  /** @returns the hosts that have not responded yet */
  end(): readonly string[];
}

export function watchRequests(): RequestWatch {
  const wasLookingUp = isLookingUpAHost();
  let unresolvedHosts: readonly string[] = [];
  const open = new Map<unknown, string>();
  watches.add(open);

  const onStart = (message: unknown): void => {
    const { request } = toRecord(message);
    const { origin, host, path } = toRecord(request);
    // Lambda's runtime client is reporting a crash, so this request is not the handler's.
    if (isNonEmptyString(path) && path.startsWith('/2018-06-01/runtime/')) return;
    // In tests, several invocations may share a process. A request then cannot be attributed to one of them.
    if (watches.size === 1) open.set(request, isNonEmptyString(origin) ? new URL(origin).host : String(host));
  };
  const onEnd = (message: unknown): void => void open.delete(toRecord(message).request);

  const listeners = Object.entries({
    'http.client.request.start': onStart,
    'http.client.response.finish': onEnd,
    'undici:request:create': onStart,
    'undici:request:headers': onEnd,
    'undici:request:error': onEnd,
  });
  for (const [name, listener] of listeners) getPersistentChannel(name).subscribe(listener);

  return {
    methodsReturned: () => {
      if (watches.size === 1 && !wasLookingUp && isLookingUpAHost()) unresolvedHosts = ['a server'];
    },
    end: () => {
      for (const [name, listener] of listeners) getPersistentChannel(name).unsubscribe(listener);
      watches.delete(open);
      const hosts = [...open].flatMap(([request, host]) => (toRecord(request).destroyed ? [] : host));
      return hosts.length > 0 ? [...new Set(hosts)] : unresolvedHosts;
    },
  };
}

/**
 * A database client starts with a DNS lookup. Open connections, timers and files prove nothing, because connection
 * pools and the AWS SDK use them in the background.
 */
function isLookingUpAHost(): boolean {
  return process.getActiveResourcesInfo().includes('GetAddrInfoReqWrap');
}
