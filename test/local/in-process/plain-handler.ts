/** Handlers without a framework, which PUT their own response. */
import { request } from 'node:http';

export interface Event {
  readonly RequestType: string;
  readonly RequestId: string;
  readonly StackId: string;
  readonly LogicalResourceId: string;
  readonly ResponseURL: string;
  readonly PhysicalResourceId?: string;
  readonly ResourceProperties: Readonly<Record<string, unknown>>;
  readonly OldResourceProperties?: Readonly<Record<string, unknown>>;
}

export async function put(event: Event, body: string, headers: Readonly<Record<string, string>> = {}): Promise<number> {
  return new Promise((resolve, reject) => {
    const sent = request(
      event.ResponseURL,
      {
        method: 'PUT',
        headers: { 'content-type': '', ...headers, 'content-length': Buffer.byteLength(body) },
      },
      (response) => {
        response.resume().on('end', () => resolve(response.statusCode ?? 0));
      },
    );
    sent.on('error', reject).end(body);
  });
}

/** Builds a SUCCESS response with the given overrides. A field that is undefined is omitted. */
export function bodyFor(event: Event, members: Readonly<Record<string, unknown>> = {}): string {
  const { RequestId, StackId, LogicalResourceId, PhysicalResourceId = 'thing' } = event;
  return JSON.stringify({ Status: 'SUCCESS', RequestId, StackId, LogicalResourceId, PhysicalResourceId, ...members });
}

/** Builds a handler that records its events, and responds with SUCCESS and the given overrides. */
export function respondingWith(members: (event: Event) => Readonly<Record<string, unknown>> = () => ({})) {
  const events: Event[] = [];
  const handler = async (event: Event): Promise<void> => {
    events.push(event);
    await put(event, bodyFor(event, members(event)));
  };
  return { handler, events };
}
