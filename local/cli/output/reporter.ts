/** Prints an operation, as text for people or as JSON lines for programs. */
import { describeForcedRollback, isCleanForcedRollback } from './forced-rollback';
import { toMaskedJson } from './mask';
import { Progress } from './progress';
import { Screen } from './screen';
import { THROWN_AT } from '../../../lambda/shared/phrases';
import { isCustomResource, StackEvent } from '../../cloudformation/events/stack-event';
import { StackEventPrinter, StackEventPrinterOptions } from '../../cloudformation/events/stack-event-printer';
import { SERVICE_TOKEN_CHANGED, stripBoilerplate } from '../../cloudformation/protocol/messages';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { LogLine } from '../../lambda/invocation';
import { HostMessage } from '../../lambda/lambda-host-options';
import { findMissingPackage } from '../../lambda/runtimes/missing-packages';
import { tryParseJson, toRecord } from '../../shared/json';
import { findDenialHint } from '../diagnosis/denial-hint';
import { hasPlace } from '../diagnosis/failure-places';
import { findInstallHint } from '../diagnosis/install-hint';
import { MISSING_FILE } from '../diagnosis/layer-hint';
import { findRenameHint, mayBeFailedRename } from '../diagnosis/renames';
import { findStandInHint, StandInHintOptions } from '../diagnosis/stand-in-hint';

/** What a stack's hint depends on, besides its result. */
interface Observed {
  /** The `AwsCall`s that have handed over a thing or received one, by logical ID. */
  readonly settled?: ReadonlySet<string>;
  /** Applies if the stack has failed for a missing module or file. */
  readonly layerHint?: string;
  /** Is set if the stack has failed for a missing output. */
  readonly outputHint?: string;
}

export interface Reporter {
  readonly progress: Progress;
  /** @param thrownAt where the author's code threw the error that the event reports */
  event(event: StackEvent, thrownAt?: string): void;
  log(line: LogLine | HostMessage): void;
  /** Prints a function's warning, if its other lines are not printed. */
  warning(line: LogLine): void;
  result(result: StackResult, observed?: Observed): void;
  /**
   * Called after the last stack's result, with the events of all stacks.
   *
   * @param deniedActions those in the functions' logs. It is absent unless the functions ran with their roles
   */
  end(events: readonly StackEvent[], deniedActions?: ReadonlySet<string>, accountsHint?: string): void;
  /** Called periodically while an operation runs. */
  tick(now: number): void;
}

type TextOptions = StackEventPrinterOptions &
  StandInHintOptions &
  Readonly<{ logs?: boolean; watch?: boolean; state?: string }>;

/** Prints events as the CDK CLI does, with logs between them and the stack's outputs at the end. */
export class TextReporter implements Reporter {
  private readonly printer: StackEventPrinter;
  public readonly progress = new Progress();

  constructor(
    private readonly screen: Screen,
    private readonly options: TextOptions = {},
  ) {
    this.printer = new StackEventPrinter(screen, options);
  }

  event(event: StackEvent, thrownAt?: string): void {
    this.progress.observe(event);
    this.screen.showStatus('');
    this.printer.print(thrownAt === undefined ? event : { ...event, reason: addPlace(event.reason ?? '', thrownAt) });
  }

  log(line: LogLine | HostMessage): void {
    const source = 'functionName' in line ? line.functionName : 'lambda';
    const head = `${line.time.toISOString().slice(11, 19)} | ${source} | `;
    const { error, ...entry } = toRecord(tryParseJson(line.message));
    const hasTrace = typeof error === 'string' && error.includes('\n');
    const message = hasTrace ? `${JSON.stringify(entry)}\n${error}` : line.message;
    this.screen.write(
      message
        .split('\n')
        .map((row) => `${head}${row}\n`)
        .join(''),
    );
  }

  warning(line: LogLine): void {
    this.log({ ...line, message: `warning: ${line.message}` });
  }

  result(result: StackResult, observed: Observed = {}): void {
    const { stackName, status, failed, events, outputs } = result;
    this.screen.showStatus('');
    const isUnknown = status === 'DELETE_COMPLETE' && events.length === 0;
    if (isUnknown) return this.screen.write(`\n${stackName} is not deployed, so there is nothing to do.\n`);
    const hints = [findHint(result, this.options, observed), findStandInHint(result, this.options)];
    for (const hint of hints) if (hint !== undefined) this.screen.write(`hint: ${hint}\n`);
    const entries = Object.entries(outputs);
    if (entries.length > 0 && !failed)
      this.screen.write(`\nOutputs:\n${entries.map(([name, value]) => `${stackName}.${name} = ${value}\n`).join('')}`);
    const detail = describeResult(result)?.replace(RESPONDERS_PLACE, '');
    this.screen.write(`\n${stackName}: ${status}${detail === undefined ? '' : `, ${detail}`}\n`);
  }

  end(events: readonly StackEvent[], deniedActions?: ReadonlySet<string>, accountsHint?: string): void {
    const denialHint = deniedActions && findDenialHint(events, deniedActions);
    const installHint = findInstallHint(events, this.options.state !== undefined);
    for (const hint of [accountsHint, denialHint, installHint])
      if (hint !== undefined) this.screen.write(`\nhint: ${hint}\n`);
  }

  tick(now: number): void {
    if (this.screen.isTTY) return this.screen.showStatus(this.progress.formatLine(now));
    const row = this.progress.formatLineAfterSilence(now);
    if (row !== '') this.screen.write(`waiting: ${row}\n`);
  }
}

/** After a crash, the responder names places in the bundle and in Lambda's runtime, because it has no source map. */
const RESPONDERS_PLACE = new RegExp(String.raw` ${THROWN_AT} .*?\d\)?\.(?= |$)`);

function describeResult(result: StackResult): string | undefined {
  const { failed, reason, events } = result;
  if (!failed) return events.length === 0 ? 'nothing to do' : undefined;
  return describeForcedRollback(result) ?? (reason === undefined ? 'failed' : `failed: ${stripBoilerplate(reason)}`);
}

function addPlace(reason: string, thrownAt: string): string {
  const rest = reason.replace(RESPONDERS_PLACE, '');
  return hasPlace(rest, thrownAt) ? rest : `${rest}\n${THROWN_AT} ${thrownAt}.`;
}

function findHint(
  result: StackResult,
  { logs, watch, state }: TextOptions,
  { settled = new Set(), layerHint, outputHint }: Observed,
): string | undefined {
  const { status, failed, reason = '', events } = result;
  if (isCleanForcedRollback(result)) return undefined;
  // Without the flag, `pip` in other hints would be that of another Python: https://docs.python.org/3/library/ensurepip.html
  if (reason.includes("No module named 'pip'"))
    return 'Lambda provides pip. To use it locally, run python -m ensurepip --default-pip.';
  // The command ends with a hint for such a package.
  const lacksPackage = findMissingPackage(reason) !== undefined;
  if (MISSING_FILE.test(reason) && !lacksPackage)
    return (
      layerHint ?? 'As in Lambda, a function has only the files and packages in its asset, and none of your project.'
    );
  if (outputHint !== undefined) return outputHint;
  if (status === 'DELETE_FAILED') {
    return 'As on AWS, destroy runs the deployed code. To skip a resource, pass --retain-resources ID.';
  }
  if (state !== undefined && status === 'UPDATE_ROLLBACK_FAILED') {
    return 'Fix the cause, and run continue-update-rollback. To skip a resource, add --resources-to-skip ID.';
  }
  if (state !== undefined && (status === 'CREATE_FAILED' || status === 'UPDATE_FAILED')) {
    return 'Run deploy --no-rollback to retry from here, or rollback to return to the last stable state.';
  }
  if (reason === SERVICE_TOKEN_CHANGED)
    return "Set the provider's serviceTokenLogicalId to the logical ID that ServiceToken referred to before. Its functionName must be the name of that function, not of a Provider's onEventHandler, and unset if that function had none. For a RelayProvider or your own topic, restore that ID with overrideLogicalId. A RelayProvider whose path has changed also needs its old aliasName.";
  if (mayBeFailedRename(result)) {
    return 'If you have renamed the construct, keep its old logical ID with overrideLogicalId.';
  }
  const wasHandlerCalled = events.some(({ type }) => isCustomResource(type));
  if (failed) return wasHandlerCalled && !logs && !lacksPackage ? "Use --logs to see the functions' logs." : undefined;
  const why = state === undefined ? 'you did not pass --state FILE' : `${state} had no stack to update`;
  if (status === 'CREATE_COMPLETE' && events.length > 0) return `This is a new stack, because ${why}.`;
  if (wasHandlerCalled || watch || status === 'DELETE_COMPLETE') return findRenameHint(events, settled);
  if (events.length === 0) return 'If you have changed the app, run cdk synth first.';
  if (status !== 'UPDATE_COMPLETE') return undefined;
  return 'Handlers run only if a property changes. Use deploy --watch to run them after every change.';
}

/** Prints one JSON object per line. Its `record` field identifies the kind of object. */
export class JsonReporter implements Reporter {
  public readonly progress = new Progress();

  constructor(private readonly screen: Screen) {}

  event(event: StackEvent, thrownAt?: string): void {
    this.progress.observe(event);
    this.line({ record: 'event', ...event, thrownAt });
  }

  log(line: LogLine | HostMessage): void {
    this.line({ record: 'log', ...line });
  }

  warning(line: LogLine): void {
    this.log(line);
  }

  /** Omits the events, which have already been printed. */
  result({ stackName, status, failed, reason, outputs }: StackResult): void {
    this.line({ record: 'result', stackName, status, failed, reason, outputs });
  }

  /** A program finds each missing package in the reason of an event. */
  end(): void {}

  tick(now: number): void {
    const message = this.progress.formatLineAfterSilence(now);
    if (message !== '') this.line({ record: 'waiting', message });
  }

  private line(record: object): void {
    this.screen.write(`${toMaskedJson(record)}\n`);
  }
}
