/** A handler of this process as CloudFormation sees a function: it gets requests, and ends with or without an answer. */
import { CallEnd, callHandler, LambdaFunction, LocalLogEntry } from './call-handler';
import { lambdaContext } from './lambda-context';
import { DEFAULT_TIMEOUT_SECONDS, LocalResourceOptions } from './options';
import { RuntimeNotes } from './runtime-notes';
import { lastingChannel } from '../../lambda/shared/channel';
import { waitingTimeOf } from '../../lambda/shared/protocol/deadline';
import { pauseBeforePoll, pollEvent } from '../../lambda/shared/protocol/poll';
import { parseRequest } from '../../lambda/shared/protocol/request';
import { ERRORS, PublishedError } from '../../lambda/shared/publish-error';
import { PENDING } from '../../src/wire';
import { PendingAnswer } from '../cloudformation/protocol/ports';
import { CustomResourceRequest } from '../cloudformation/protocol/request';
import { isRecord, messageOf, unreachable } from '../json';
import { Activity } from '../lambda/activity';
import { PendingResponse } from '../store/pending-response';
import { ResponseStore } from '../store/response-store';

/** The real one: a test may set the global clock, but handlers that were loaded before still read this one, and would find their URL expired. */
const realNow = Date.now;

/** What the handler did with one request. */
export interface Invocation {
  readonly pending: PendingResponse;
  readonly logs: LocalLogEntry[];
  /** Undefined while it runs. */
  end?: CallEnd;
  /** What a method threw, if the runtime of this package has answered for it. */
  error?: unknown;
  /** The answer, when it was returned instead of sent. */
  returned?: { readonly body: string };
}

type Answer = Readonly<Record<string, unknown>>;

export class InProcessFunction {
  /** By `ResponseURL`. */
  private readonly invocations = new Map<string, Invocation>();
  private readonly notes = new RuntimeNotes();
  /** It keeps no process alive. */
  private store: Promise<ResponseStore> | undefined;
  private lastRequest: CustomResourceRequest | undefined;

  constructor(
    private readonly handler: LambdaFunction,
    private readonly options: LocalResourceOptions,
  ) {}

  async open(): Promise<PendingAnswer> {
    const store = await this.responses();
    store.fault = this.options.responseFault;
    const pending = store.open();
    const invocation: Invocation = { pending, logs: [] };
    this.invocations.set(pending.url, invocation);
    return { url: pending.url, next: async () => invocation.returned ?? pending.next() };
  }

  /**
   * Resolves when the handler has ended, or its time is over.
   *
   * @param onGivenUp told, with the reason, when there was no answer
   */
  async invoke(request: CustomResourceRequest, onGivenUp: (reason: string) => void): Promise<void> {
    this.lastRequest = request;
    const invocation = this.invocation(request);
    const { pending } = invocation;
    if (this.options.deliverTwice === true) await this.run(request, invocation);
    const { end, answer } = await this.run(request, invocation);
    invocation.end = end;
    if (pending.puts.length > 0) return;
    const refusals = pending.refused.map(({ method, status, why }) => `${method} refused: ${status} ${why}`);
    const reason = [howItEnded(end), ...refusals].join('; ').replaceAll(pending.url, '[ResponseURL]');
    if (answer === undefined) onGivenUp(reason);
    else invocation.returned = { body: JSON.stringify(answer) };
  }

  /** Delivers the last request once more. @returns what the handler answers now */
  async answerLastAgain(): Promise<{ readonly status: 'SUCCESS' | 'FAILED'; readonly reason?: string }> {
    if (this.lastRequest === undefined) throw new Error('no request was sent');
    const request = this.lastRequest;
    const invocation = this.invocation(request);
    // In an operation, CloudFormation's wait keeps the process alive. Here there is none.
    const { answer } = await new Activity().track(async () => this.run(request, invocation));
    const { Status, Reason } = answer ?? JSON.parse(invocation.pending.puts.at(-1)?.body ?? '{}');
    return Status === 'SUCCESS' ? { status: Status, reason: undefined } : { status: 'FAILED', reason: String(Reason) };
  }

  /** What became of a request that was sent here. */
  invocation({ ResponseURL: url }: CustomResourceRequest): Invocation {
    const invocation = this.invocations.get(url);
    if (invocation === undefined) throw new Error('the request has a ResponseURL of somebody else');
    return invocation;
  }

  private async responses(): Promise<ResponseStore> {
    this.store ??= ResponseStore.start({ now: realNow });
    return this.store;
  }

  /** What is pending is asked again at once. In the place of the pause the request gets older, by its signature, so that its time is over as soon as it would be. */
  private async run(
    request: CustomResourceRequest,
    invocation: Invocation,
  ): Promise<{ readonly end: CallEnd; readonly answer?: Answer }> {
    let event: object = request;
    let ageMs = 0;
    for (let Attempt = 1; ; Attempt += 1) {
      const end = await this.notes.provide(request, async () => this.call(event, invocation));
      const answer = returnedAnswer(end, request);
      if (answer?.Status !== PENDING) return { end, answer };
      const { PhysicalResourceId, Pending, Existed } = answer;
      const now = realNow();
      const time = waitingTimeOf(parseRequest(event), now);
      ageMs += pauseBeforePoll(time, now);
      const { url: ResponseURL } = (await this.responses()).open({ issuedAt: new Date(now - ageMs) });
      const begun = { PhysicalResourceId: String(PhysicalResourceId), Pending, Existed: Existed === true };
      event = pollEvent(
        { ...request, ResponseURL },
        { ...begun, Since: new Date(time.sentAt).toISOString(), Attempt, Lost: 0 },
      );
    }
  }

  private async call(event: object, invocation: Invocation): Promise<CallEnd> {
    const { pending, logs } = invocation;
    const { timeout = DEFAULT_TIMEOUT_SECONDS, context: given, onLog } = this.options;
    const context = lambdaContext({ timeout, ...given });
    const onError = (message: unknown): void => {
      const { lambdaContext: told, error }: Partial<PublishedError> = Object(message);
      if (isRecord(told) && told.awsRequestId === context.awsRequestId) invocation.error ??= error;
    };
    lastingChannel(ERRORS).subscribe(onError);
    const end = await callHandler(this.handler, {
      event: JSON.parse(JSON.stringify(event)),
      context,
      seconds: timeout,
      answered: pending.next(),
      onLog: (entry) => {
        logs.push(entry);
        onLog?.(entry);
      },
    });
    lastingChannel(ERRORS).unsubscribe(onError);
    return end;
  }
}

/** How functions answer whose VPC has no route to S3: they return the answer, and a responder delivers it. */
function returnedAnswer(end: CallEnd, request: CustomResourceRequest): Answer | undefined {
  const answer = end.kind === 'returned' && isRecord(end.value) ? end.value.answer : undefined;
  const candidates: readonly unknown[] = Array.isArray(answer) ? answer : [answer];
  return candidates.filter(isRecord).find(({ RequestId }) => RequestId === request.RequestId);
}

function howItEnded(end: CallEnd): string {
  switch (end.kind) {
    case 'returned':
      return 'the handler returned';
    case 'threw':
      return `the handler threw: ${messageOf(end.error)}`;
    case 'exited':
      return `the process would have ended with exit status ${end.status}`;
    case 'running':
      return `the handler was still running after ${end.seconds} s, its timeout`;
    default:
      return unreachable(end);
  }
}
