/** Lambda on this machine: functions as child processes, synchronous and asynchronous invocations, destinations. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { Activity } from './activity';
import {
  AsyncEvent,
  DEFAULT_ASYNC_CONFIGURATION,
  DEFAULT_RETRY_DELAYS_MS,
  describe,
  destinationRecord,
  End,
  OnRetry,
} from './async-invocation';
import { EnvironmentDependencies } from './execution-environment';
import {
  AsyncInvokeConfiguration,
  checkAsyncConfiguration,
  checkDefinition,
  FunctionDefinition,
  parseFunctionArn,
} from './function-definition';
import { AttemptReport, FunctionRunner } from './function-runner';
import { InvocationRecord, InvocationResult, LogLine } from './invocation';
import { LambdaHostOptions, QueuedEvent } from './lambda-host-options';
import { Processes } from './processes';
import { messageOf } from '../json';
import { Programs } from './runtimes/programs';

const MS_PER_SECOND = 1000;

/**
 * Runs Lambda functions in child processes, as Lambda would.
 *
 * Limits: functions in Node.js, in Python, or with an executable named `bootstrap` (Go, Rust), on Linux and macOS; no layers, extensions, versions or
 * response streaming; an alias runs `$LATEST`; destinations are functions of the same host.
 */
export class LambdaHost {
  private readonly runners = new Map<string, FunctionRunner>();
  private readonly configurations = new Map<string, AsyncInvokeConfiguration>();
  private readonly activity = new Activity();
  private readonly lines: LogLine[] = [];
  private readonly closing = new AbortController();
  private readonly dependencies: EnvironmentDependencies;

  public constructor(private readonly options: LambdaHostOptions = {}) {
    if (process.platform === 'win32')
      throw new Error('LambdaHost: functions are frozen by signals that Windows lacks; run it on Linux, macOS or WSL');
    this.dependencies = {
      programs: new Programs(options, (message) => this.say(message)),
      environment: options.environment ?? {},
      processes: new Processes(),
      onLog: (line) => {
        this.lines.push(line);
        options.log?.(line);
      },
    };
  }

  /**
   * Adds a function, or replaces one: its environments end after the invocation that they run.
   *
   * A function whose runtime this machine cannot run is taken, too: stacks hold functions that nobody invokes here. Its invocations throw.
   *
   * @throws when the ARN, a limit or the code's folder cannot be used
   */
  public putFunction(definition: FunctionDefinition): void {
    this.assertOpen();
    checkDefinition(definition);
    const runner = this.runners.get(definition.functionArn);
    if (runner !== undefined) return this.inBackground(() => runner.replace(definition));
    this.runners.set(definition.functionArn, new FunctionRunner(definition, this.dependencies, this.options));
  }

  /** Removes a function; what it runs ends in peace, events that wait for another attempt are dropped. Unknown ones are ignored. */
  public removeFunction(functionArn: string): void {
    const reference = parseFunctionArn(functionArn);
    const runner = this.runners.get(reference.functionArn);
    this.runners.delete(reference.functionArn);
    if (runner !== undefined) this.inBackground(() => runner.remove());
  }

  /**
   * Configures asynchronous invocation of a function, or of one of its aliases only.
   *
   * @throws when the number of attempts or the age is out of range
   */
  public putAsyncConfiguration(functionArn: string, configuration: AsyncInvokeConfiguration): void {
    checkAsyncConfiguration(functionArn, configuration);
    this.configurations.set(parseFunctionArn(functionArn).qualifiedArn, configuration);
  }

  /** Returns a function or alias to Lambda's own settings. */
  public removeAsyncConfiguration(functionArn: string): void {
    this.configurations.delete(parseFunctionArn(functionArn).qualifiedArn);
  }

  /**
   * Queues an event and returns at once, as `InvocationType: Event` does.
   *
   * @param onGivenUp told, with the reason, when the event was given up and nobody hears of it
   * @param onRetry told, with the reason, when the function failed and is tried again after so many milliseconds
   * @throws for an unknown function, for one that this machine cannot run, and for a payload that JSON cannot hold
   */
  public invokeAsync(
    functionArn: string,
    payload: unknown,
    onGivenUp?: (reason: string) => void,
    onRetry?: OnRetry,
  ): void {
    this.runnableRunner(functionArn);
    const queued = { ...newEvent(functionArn, payload), onGivenUp, onRetry };
    const deliveries = 1 + (this.options.faults?.duplicates?.(asSeen(queued)) ?? 0);
    for (let left = deliveries; left > 0; left -= 1) this.inBackground(() => this.process(queued));
  }

  /**
   * Resolves when a function has no running invocation, but after `mostMs` at the latest.
   *
   * @param arn of a function. For any other ARN, such as a topic's, all functions count
   */
  public async waitWhileBusy(arn: string, mostMs: number): Promise<void> {
    const all = [...this.runners];
    const named = all.filter(([functionArn]) => arn === functionArn || arn.startsWith(`${functionArn}:`));
    const isBusy = (): boolean => (named.length > 0 ? named : all).some(([, runner]) => runner.busy);
    for (const end = Date.now() + mostMs; isBusy() && Date.now() < end; ) await delay(10);
  }

  /** Runs an event until it is done with: again after errors, for as long as its function allows. */
  private async process(event: AsyncEvent): Promise<void> {
    const { retryDelaysMs = DEFAULT_RETRY_DELAYS_MS } = this.options;
    const { signal } = this.closing;
    const queuedAt = Date.now();
    // An event that will be too old at its next attempt is given up at once: Lambda would do so when its age
    // is reached, with the same record.
    const isTooOld = (waitMs: number): boolean =>
      Date.now() + waitMs > queuedAt + this.configurationOf(event).maximumEventAgeSeconds * MS_PER_SECOND;
    const waitMs = this.waitMs(event);
    if (isTooOld(waitMs)) return this.settle(event, { condition: 'EventAgeExceeded', invokeCount: 0 });
    if (waitMs > 0) await delay(waitMs, undefined, { signal });
    for (let attempt = 1; ; attempt += 1) {
      const runner = this.runners.get(parseFunctionArn(event.functionArn).functionArn);
      if (runner === undefined) {
        return this.say(`event ${event.requestId} dropped: its function ${event.functionArn} was removed`);
      }
      const report = await this.run(runner, event, { invocationType: 'Event', attempt });
      const end = (condition: End['condition']): End => ({ condition, invokeCount: attempt, report });
      if (report.outcome === 'success') return this.settle(event, end('Success'));
      // A module that is missing now is missing in two minutes: nobody gains from waiting.
      const isHopeless = report.errorType === 'Runtime.ImportModuleError';
      const isLast = isHopeless || attempt > this.configurationOf(event).maximumRetryAttempts;
      if (isLast) return this.settle(event, end('RetriesExhausted'));
      const delayMs = retryDelaysMs[attempt - 1] ?? retryDelaysMs.at(-1) ?? 0;
      if (isTooOld(delayMs)) return this.settle(event, end('EventAgeExceeded'));
      event.onRetry?.(describe(end('RetriesExhausted')), delayMs);
      await delay(delayMs, undefined, { signal });
    }
  }

  /**
   * Runs a function and waits for its answer, as `InvocationType: RequestResponse` does; a function that fails is an answer too.
   *
   * @throws for an unknown function, for one that this machine cannot run, for a payload that JSON cannot hold, and when the host is closed meanwhile
   */
  public async invoke(functionArn: string, payload: unknown): Promise<InvocationResult> {
    const runner = this.runnableRunner(functionArn);
    const event = newEvent(functionArn, payload);
    const { functionName } = runner.definition;
    if (runner.throttled)
      throw new Error(`TooManyRequestsException: function ${functionName} is throttled: its reserved concurrency is 0`);
    if (runner.inactive)
      throw new Error(`ResourceNotReadyException: function ${functionName} is inactive, it was idle for too long`);
    const report = await this.activity.track(() =>
      this.run(runner, event, { invocationType: 'RequestResponse', attempt: 1 }),
    );
    this.assertOpen();
    const logs = this.lines.filter(
      ({ requestId, logStreamName }) => requestId === event.requestId && logStreamName === report.logStreamName,
    );
    return { payload: report.payload, ...(report.outcome === 'success' ? {} : { functionError: 'Unhandled' }), logs };
  }

  /**
   * The ARN of a function, with the version or alias that was named.
   *
   * @param name any that Lambda's API takes: a name, an ARN, or its end
   * @returns undefined if the host has no such function
   */
  public findFunction(name: string): string | undefined {
    const [, unqualified = name, qualifier] = /^((?:.*:function:)?[^:]+)(?::([^:]+))?$/.exec(name) ?? [];
    const functionArn = [...this.runners.keys()].find((arn) => arn === unqualified || arn.endsWith(`:${unqualified}`));
    return functionArn === undefined || qualifier === undefined ? functionArn : `${functionArn}:${qualifier}`;
  }

  /**
   * Makes a function inactive, as Lambda does after weeks without an invocation: its environments end, synchronous invocations are refused,
   * and the next asynchronous one waits until the function is active again.
   *
   * @param activationMs how long that takes, in milliseconds; in AWS up to a minute and more for a function in a VPC
   * @see https://docs.aws.amazon.com/lambda/latest/dg/functions-states.html
   */
  public deactivate(functionName: string, activationMs: number): void {
    for (const runner of this.runnersOf(functionName)) this.inBackground(() => runner.deactivate(activationMs));
  }

  /**
   * Kills the function's processes in the middle of whatever they do: invocations that run end as a crash does.
   *
   * @returns how many processes there were; 0 if the function has none, or there is no such function
   */
  public kill(functionName: string): number {
    return this.runnersOf(functionName).reduce((killed, runner) => killed + runner.kill(), 0);
  }

  /** Everything that the function's processes wrote, in order; kept when the function is removed. */
  public logs(functionName: string): readonly LogLine[] {
    return this.lines.filter((line) => line.functionName === functionName);
  }

  /** Resolves when no invocation runs or waits, those of destinations included. */
  public idle(): Promise<void> {
    return this.activity.idle();
  }

  /** Kills every child and drops what waits; may be called again. */
  public async close(): Promise<void> {
    // All work waits for a time or for a process, and both end here.
    this.closing.abort();
    await this.activity.track(() => this.dependencies.processes.close());
    await this.activity.idle();
  }

  private runnersOf(functionName: string): readonly FunctionRunner[] {
    return [...this.runners.values()].filter(({ definition }) => definition.functionName === functionName);
  }

  private waitMs(event: AsyncEvent): number {
    const runner = this.runners.get(parseFunctionArn(event.functionArn).functionArn);
    return (runner?.waitMs() ?? 0) + MS_PER_SECOND * (this.options.faults?.throttledSeconds?.(asSeen(event)) ?? 0);
  }

  private async run(
    runner: FunctionRunner,
    event: AsyncEvent,
    about: Pick<InvocationRecord, 'invocationType' | 'attempt'>,
  ): Promise<AttemptReport> {
    const { requestId, functionArn } = event;
    const report = await runner.run(event);
    // An attempt that the end of the host cut off says nothing about the function.
    if (this.closing.signal.aborted) return report;
    const { functionName } = runner.definition;
    this.options.observe?.({ functionName, functionArn, requestId, ...about, ...report });
    return report;
  }

  /** As it is now: it may change while the event waits. */
  private configurationOf({ functionArn }: AsyncEvent): AsyncInvokeConfiguration {
    return this.configurations.get(functionArn) ?? DEFAULT_ASYNC_CONFIGURATION;
  }

  /** Tells the event's destination; without one, whoever asked to hear of failures. */
  private settle(event: AsyncEvent, end: End): void {
    const { condition } = end;
    const { onSuccess, onFailure } = this.configurationOf(event);
    const destinationArn = condition === 'Success' ? onSuccess : onFailure;
    if (destinationArn === undefined && condition !== 'Success') event.onGivenUp?.(describe(end));
    if (destinationArn === undefined || this.closing.signal.aborted) return;
    const { functionArn, requestId, onGivenUp } = event;
    const record = (of: string): string => `record of event ${requestId} for ${of} dropped:`;
    const { functionName } = parseFunctionArn(functionArn);
    if (this.options.faults?.destinationDenied?.({ functionName, destinationArn, condition }) === true) {
      return this.say(`${record(functionName)} ${destinationArn} may not be called`);
    }
    if (destinationArn.startsWith('arn:') && this.findFunction(destinationArn) !== undefined) {
      return this.invokeAsync(destinationArn, destinationRecord(event, end), onGivenUp);
    }
    this.say(`${record(functionArn)} its destination ${destinationArn} is no function of this host`);
  }

  private inBackground(work: () => Promise<void>): void {
    this.activity.track(work).catch((error: unknown) => {
      if (!this.closing.signal.aborted) this.say(messageOf(error));
    });
  }

  private say(message: string): void {
    this.options.log?.({ time: new Date(), message });
  }

  private runnableRunner(functionArn: string): FunctionRunner {
    this.assertOpen();
    const runner = this.runners.get(parseFunctionArn(functionArn).functionArn);
    if (runner !== undefined) {
      this.dependencies.programs.of(runner.definition); // throws if this machine cannot run it
      return runner;
    }
    const names = [...this.runners.values()].map(({ definition }) => definition.functionName);
    throw new Error(
      `function not found: ${functionArn}; ${names.length === 0 ? 'the host has none' : `the host has ${names.join(', ')}`}`,
    );
  }

  private assertOpen(): void {
    if (this.closing.signal.aborted) throw new Error('the Lambda host is closed');
  }
}

function asSeen({ functionArn, requestId, payload }: AsyncEvent): QueuedEvent {
  const content: unknown = JSON.parse(payload);
  return { functionName: parseFunctionArn(functionArn).functionName, requestId, payload: content };
}

function newEvent(invokedFunctionArn: string, payload: unknown): AsyncEvent {
  const json = JSON.stringify(payload);
  if (json === undefined) throw new Error(`payload: expected a value that JSON can hold, got ${typeof payload}`);
  return {
    requestId: randomUUID(),
    invokedFunctionArn,
    functionArn: parseFunctionArn(invokedFunctionArn).qualifiedArn,
    payload: json,
  };
}
