/** Lambda's side of one deployment: it runs the requests, with the real responder, and lets the step's faults strike. */
import { clock } from './clock';
import type { Environment, Surroundings } from './handlers';
import type { Call, Reply, Service } from './service';
import type { Fault, Step, Story } from './story';
import { toRecord } from '../../../lambda/shared/values';
import type { CustomResourceRequest } from '../../../local/cloudformation/protocol/request';
import { aFailure, aSuccess } from '../../support/records';
import { withResponder, type Invoke } from '../scenarios/invocations';

/** The creator of the things of the resource under test. */
export const US = 'the resource';
export const STRANGER = 'a stranger';
/** Begins the logical ID of a resource that is deployed beside it, and that fails to cancel it. */
export const BESIDE = 'Beside';

const POLL_INTERVAL_MS = 5_000;

/** The function of one version of the code. */
export interface Provider {
  /** The execution environment that gets the next invocation. */
  idle?: Environment;
  start(): Environment;
}

/** The first Create or Update of a deployment. Later requests roll it back, or clean up. */
interface FirstRequest {
  readonly provider: Provider;
  readonly request: CustomResourceRequest;
  readonly response: Promise<string>;
}

/** A value that arrives later. */
class Signal<T> {
  send!: (value: T) => void;
  readonly received = new Promise<T>((resolve) => void (this.send = resolve));
}

export class Deployment {
  /** The warnings, and the reasons of failed requests. */
  readonly reports: string[] = [];
  /** The faults that have struck, and whether each hit the first Create or Update or a later request. */
  readonly struck: { readonly kind: Fault['kind']; readonly isFirst: boolean }[] = [];
  /** Whether that first request has succeeded, in time for CloudFormation. */
  hasSucceeded = false;
  /** Whether `find` has missed a thing in a later request. */
  hasLateMiss = false;

  #calls = 0;
  #queue: Promise<unknown> = Promise.resolve();
  #faults: readonly Fault[];
  #first: FirstRequest | undefined;
  #secondResponse: string | undefined;
  #paused: Signal<void> | undefined;
  readonly #besideFails = new Signal<boolean>();

  constructor(
    private readonly story: Pick<Story, 'isCold' | 'variants'>,
    private readonly step: Step,
    private readonly service: Service,
    private readonly trace: string[],
  ) {
    this.#faults = step.faults;
  }

  hasStruck(...kinds: readonly Fault['kind'][]): boolean {
    return this.struck.some(({ kind }) => kinds.includes(kind));
  }

  /** @returns the body of the response */
  async handle(provider: Provider, request: CustomResourceRequest): Promise<string> {
    if (request.LogicalResourceId.startsWith(BESIDE)) return this.#respondForBeside(request);
    if (this.#first === undefined && request.RequestType !== 'Delete') return this.#handleFirst(provider, request);

    // A cleanup may send two Deletes at once. One after the other, they meet the same faults in every run.
    const response = this.#queue.then(async () => this.#handleLater(provider, request));
    this.#queue = response;
    return response;
  }

  async #handleLater(provider: Provider, request: CustomResourceRequest): Promise<string> {
    if (this.step.resumes === 'before the next request') await this.resume();
    const response = await this.#run(provider, request, false);
    if (this.step.resumes === 'after the next request') await this.resume();
    return response;
  }

  /** Lets a cancelled request run to its end. */
  async resume(): Promise<void> {
    if (this.#paused === undefined) return;
    this.#paused.send();
    await this.#first?.response;
  }

  endFaults(): void {
    this.#faults = [];
  }

  async #handleFirst(provider: Provider, request: CustomResourceRequest): Promise<string> {
    this.#first = { provider, request, response: this.#run(provider, request, true) };
    const own = await this.#first.response;

    // The runtime delays a failure, so a success arrives first.
    const response = this.#secondResponse && isSuccess(this.#secondResponse) ? this.#secondResponse : own;
    this.hasSucceeded = this.#paused === undefined && isSuccess(response);
    this.#besideFails.send(false);
    return response;
  }

  async #respondForBeside({ RequestType, RequestId, StackId, LogicalResourceId }: CustomResourceRequest) {
    const mayFail = RequestType === 'Create' && this.step.faults.some(({ kind }) => kind === 'cancel');
    const Status = mayFail && (await this.#besideFails.received) ? 'FAILED' : 'SUCCESS';
    return JSON.stringify({
      Status,
      Reason: 'no capacity',
      PhysicalResourceId: 'beside',
      RequestId,
      StackId,
      LogicalResourceId,
    });
  }

  async #run(provider: Provider, request: CustomResourceRequest, isFirst: boolean): Promise<string> {
    const { zone, name } = request.ResourceProperties;
    this.trace.push(`  ${request.RequestType} ${zone}/${name} ${toRecord(request).PhysicalResourceId ?? ''}`);

    const response = await withResponder(this.#createInvoke(provider, isFirst))(request);

    const { Status, PhysicalResourceId, Reason = '' } = JSON.parse(response);
    this.trace.push(`  ${Status} ${PhysicalResourceId} ${Reason}`);
    // CloudFormation shows no reason of a request that it has cancelled.
    if (!(isFirst && this.#paused)) this.reports.push(Reason);

    // A Delete does not wait, so its handler must (docs/internals/check.md). The user waits if a reason asks for it.
    if (request.RequestType === 'Delete' || Reason.includes('still being deleted')) this.service.finishDeletions();
    return response;
  }

  /** A killed process runs on in this one, but reaches nothing. */
  #createInvoke(provider: Provider, isFirst: boolean): Invoke {
    return async (event, put) => {
      if ('Poll' in event) clock.wait(POLL_INTERVAL_MS);
      const environment = (this.story.isCold ? undefined : provider.idle) ?? provider.start();
      provider.idle = undefined;
      let restarted: Environment | undefined;

      const kill = (): never => {
        restarted ??= environment.restart();
        throw new Error('This error reaches no one.');
      };
      const surroundings: Surroundings = {
        api: async (call) => (restarted ? kill() : this.#serve(call, isFirst, kill)),
        put: async (...sent) => (restarted ? 200 : put(...sent)),
        warn: (message) => {
          if (restarted) return;
          this.trace.push(`    warning: ${message}`);
          this.reports.push(message);
        },
      };
      const result = await environment.invoke(event, surroundings);

      provider.idle = restarted ?? environment;
      if (restarted) return aFailure(event, 'Runtime.ExitError', 'Runtime exited with error: signal: killed');
      return aSuccess(event, result);
    };
  }

  async #serve(call: Call, isFirst: boolean, kill: () => never): Promise<Reply> {
    const kinds = this.#drawFaults(isFirst);
    this.trace.push(`    ${call.action} ${call.zone}/${call.name} ${kinds.map((kind) => `[${kind}]`).join(' ')}`);

    // A request that is killed, or cannot call `find`, has no way to wait for a deletion.
    if (kinds.length > 0) this.service.finishDeletions();
    if (kinds.includes('second delivery')) await this.#deliverAgain();
    if (kinds.includes('cancel')) await this.#cancel();
    if (kinds.includes('race')) this.service.add(call, STRANGER, '');
    if (kinds.includes('kill')) kill();
    if (kinds.includes('throws') || kinds.includes('outage')) throw new Error('The service is unavailable.');

    const reply = this.service.serve(US, call);
    this.hasLateMiss ||= !isFirst && call.action === 'find' && reply === null && this.service.find(call) !== undefined;
    if (kinds.includes('kill after its effect')) kill();
    if (kinds.includes('loses its reply')) throw new Error('The connection was reset.');
    return call.action === 'poll' && isFirst && this.step.isNeverReady ? false : reply;
  }

  #drawFaults(isFirst: boolean): readonly Fault['kind'][] {
    this.#calls += 1;
    const due = this.#faults
      .filter(({ kind, at }) => (kind === 'outage' ? at <= this.#calls : at === this.#calls))
      .map(({ kind }) => kind);
    const isPlayed: Partial<Record<Fault['kind'], boolean>> = {
      cancel: isFirst && !this.hasStruck('cancel'),
      // A cancelled `apply` goes on after the rollback has deleted its thing. No runtime could keep it from the next one.
      race: !due.includes('cancel') && !this.hasStruck('cancel'),
      // If a run fails after the other has succeeded, it deletes the new thing (docs/internals/rare-losses.md).
      'second delivery': isFirst && due.length === 1 && this.struck.length === 0,
    };
    const kinds = due.filter((kind) => isPlayed[kind] ?? true);

    this.struck.push(...kinds.map((kind) => ({ kind, isFirst })));
    return kinds;
  }

  async #deliverAgain(): Promise<void> {
    this.endFaults();
    this.#secondResponse = this.#first && (await this.#run(this.#first.provider, this.#first.request, true));
  }

  async #cancel(): Promise<void> {
    this.#besideFails.send(true);
    if (this.story.variants.requestsInFlight === 'wait') return;

    this.#paused = new Signal();
    await this.#paused.received;
  }
}

function isSuccess(response: string): boolean {
  return JSON.parse(response).Status === 'SUCCESS';
}
