/**
 * Lambda's queue for asynchronous invocations: throttling, retries and destinations.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
 */
import { setTimeout as delay } from 'node:timers/promises';
import {
  AsyncEvent,
  DEFAULT_ASYNC_CONFIGURATION,
  DEFAULT_RETRY_DELAYS_MS,
  describe,
  buildDestinationRecord,
  End,
} from './async-invocation';
import { AttemptReport } from './attempt';
import { AsyncInvokeConfiguration, parseFunctionArn } from './function-definition';
import { FunctionRunner } from './function-runner';
import { LambdaHostOptions, QueuedEvent } from './lambda-host-options';
import { findMissingPackage } from './runtimes/missing-packages';

const MS_PER_SECOND = 1000;

/** What the queue needs from the Lambda host. */
interface Host {
  /** The functions, by ARN. */
  readonly runners: ReadonlyMap<string, FunctionRunner>;
  readonly closing: AbortSignal;
  run(runner: FunctionRunner, event: AsyncEvent, attempt: number): Promise<AttemptReport>;
  hasFunction(arn: string): boolean;
  invokeAsync(arn: string, payload: unknown, onGivenUp: AsyncEvent['onGivenUp']): void;
  log(message: string): void;
}

export class EventQueue {
  /** The settings of functions and aliases, by qualified ARN. */
  public readonly configurations = new Map<string, AsyncInvokeConfiguration>();

  public constructor(
    private readonly options: LambdaHostOptions,
    private readonly host: Host,
  ) {}

  public countDeliveries(event: AsyncEvent): number {
    return 1 + (this.options.faults?.duplicates?.(toQueuedEvent(event)) ?? 0);
  }

  /** Processes an event, and retries it after errors as often as the function's configuration allows. */
  public async process(event: AsyncEvent): Promise<void> {
    const { retryDelaysMs = DEFAULT_RETRY_DELAYS_MS } = this.options;
    const { closing: signal } = this.host;
    const queuedAt = Date.now();
    // An event that will be too old at its next attempt is discarded immediately. Lambda would discard it later, with
    // the same record.
    const isTooOld = (waitMs: number): boolean =>
      Date.now() + waitMs > queuedAt + this.getConfiguration(event).maximumEventAgeSeconds * MS_PER_SECOND;

    const waitMs = this.waitMs(event);
    if (isTooOld(waitMs)) return this.settle(event, { condition: 'EventAgeExceeded', invokeCount: 0 });
    if (waitMs > 0) await delay(waitMs, undefined, { signal });

    for (let attempt = 1; ; attempt += 1) {
      const runner = this.host.runners.get(parseFunctionArn(event.functionArn).functionArn);
      if (runner === undefined) {
        return this.host.log(`Event ${event.requestId} was dropped, because ${event.functionArn} was removed.`);
      }

      // A function that has responded to a crash may still be ending when the rollback removes its configuration.
      const { maximumRetryAttempts } = this.getConfiguration(event);
      const report = await this.host.run(runner, event, attempt);
      const end = (condition: End['condition']): End => ({ condition, invokeCount: attempt, report });
      if (report.outcome === 'success') return this.settle(event, end('Success'));

      // A missing module will still be missing in two minutes, so a retry is pointless.
      const reason = describe(end('RetriesExhausted'));
      const isPermanent = report.errorType === 'Runtime.ImportModuleError' || findMissingPackage(reason) !== undefined;
      const isLast = isPermanent || attempt > maximumRetryAttempts;
      if (isLast) return this.settle(event, end('RetriesExhausted'));

      const delayMs = retryDelaysMs[attempt - 1] ?? retryDelaysMs.at(-1) ?? 0;
      if (isTooOld(delayMs)) return this.settle(event, end('EventAgeExceeded'));
      event.onRetry?.(reason, delayMs);
      await delay(delayMs, undefined, { signal });
    }
  }

  private waitMs(event: AsyncEvent): number {
    const runner = this.host.runners.get(parseFunctionArn(event.functionArn).functionArn);
    return (
      (runner?.waitMs() ?? 0) + MS_PER_SECOND * (this.options.faults?.throttledSeconds?.(toQueuedEvent(event)) ?? 0)
    );
  }

  /** Returns the current configuration, which may change while the event waits. */
  private getConfiguration({ functionArn }: AsyncEvent): AsyncInvokeConfiguration {
    return this.configurations.get(functionArn) ?? DEFAULT_ASYNC_CONFIGURATION;
  }

  /** Sends the event's record to its destination. Without a destination, a failure goes to `onGivenUp`. */
  private settle(event: AsyncEvent, end: End): void {
    const { condition } = end;
    const { onSuccess, onFailure } = this.getConfiguration(event);
    const destinationArn = condition === 'Success' ? onSuccess : onFailure;
    if (destinationArn === undefined && condition !== 'Success') event.onGivenUp?.(describe(end));
    if (destinationArn === undefined || this.host.closing.aborted) return;

    const { functionArn, requestId, onGivenUp } = event;
    const dropped = (source: string): string => `The record of event ${requestId} for ${source} was dropped, because`;
    const { functionName } = parseFunctionArn(functionArn);
    if (this.options.faults?.destinationDenied?.({ functionName, destinationArn, condition }) === true) {
      return this.host.log(`${dropped(functionName)} access to ${destinationArn} was denied.`);
    }

    if (destinationArn.startsWith('arn:') && this.host.hasFunction(destinationArn)) {
      return this.host.invokeAsync(destinationArn, buildDestinationRecord(event, end), onGivenUp);
    }
    this.host.log(`${dropped(functionArn)} its destination ${destinationArn} is not a local function.`);
  }
}

function toQueuedEvent({ functionArn, requestId, payload }: AsyncEvent): QueuedEvent {
  const content: unknown = JSON.parse(payload);
  return { functionName: parseFunctionArn(functionArn).functionName, requestId, payload: content };
}
