/** How an operation is told: lines for people, or JSON lines for programs. */
import { maskedJson } from './mask';
import { Progress } from './progress';
import { Screen } from './screen';
import { stripIdSuffix } from '../../../src/wire';
import { isCustomResource, StackEvent } from '../../cloudformation/events/stack-event';
import { StackEventPrinter, StackEventPrinterOptions } from '../../cloudformation/events/stack-event-printer';
import { ownWords } from '../../cloudformation/protocol/texts';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { jsonOrText, membersOf } from '../../json';
import { LogLine } from '../../lambda/invocation';
import { HostMessage } from '../../lambda/lambda-host-options';

export interface Reporter {
  readonly progress: Progress;
  event(event: StackEvent): void;
  log(line: LogLine | HostMessage): void;
  result(result: StackResult): void;
  /** Called every now and then while an operation runs. */
  tick(now: number): void;
}

type TextOptions = StackEventPrinterOptions & Readonly<{ logs?: boolean; watch?: boolean; state?: string }>;

/** What became of custom resources, or every event, as the CDK's command line shows them; logs between them, outputs at the end. */
export class TextReporter implements Reporter {
  private readonly printer: StackEventPrinter;
  public readonly progress = new Progress();

  constructor(
    private readonly screen: Screen,
    private readonly options: TextOptions = {},
  ) {
    this.printer = new StackEventPrinter(screen, options);
  }

  event(event: StackEvent): void {
    this.progress.observe(event);
    this.screen.showStatus('');
    this.printer.print(event);
  }

  log(line: LogLine | HostMessage): void {
    const source = 'functionName' in line ? line.functionName : 'lambda';
    const head = `${line.time.toISOString().slice(11, 19)} | ${source} | `;
    const { error, ...entry } = membersOf(jsonOrText(line.message));
    const hasTrace = typeof error === 'string' && error.includes('\n');
    const message = hasTrace ? `${JSON.stringify(entry)}\n${error}` : line.message;
    this.screen.write(
      message
        .split('\n')
        .map((text) => `${head}${text}\n`)
        .join(''),
    );
  }

  result(result: StackResult): void {
    const { stackName, status, failed, reason, events, outputs } = result;
    this.screen.showStatus('');
    const isUnknown = status === 'DELETE_COMPLETE' && events.length === 0;
    if (isUnknown) return this.screen.write(`\n${stackName}: no deployment is known, nothing to do\n`);
    const hint = hintFor(result, this.options);
    if (hint !== undefined) this.screen.write(`hint: ${hint}\n`);
    const entries = Object.entries(outputs);
    if (entries.length > 0 && !failed)
      this.screen.write(`\nOutputs:\n${entries.map(([name, value]) => `${stackName}.${name} = ${value}\n`).join('')}`);
    const why = reason === undefined ? '' : `: ${ownWords(reason)}`;
    const end = failed ? `failed${why}` : events.length === 0 ? 'nothing to do' : 'complete';
    this.screen.write(`\n${stackName}: ${status}, ${end}\n`);
  }

  tick(now: number): void {
    if (this.screen.isTTY) return this.screen.showStatus(this.progress.text(now));
    const text = this.progress.textAfterSilence(now);
    if (text !== '') this.screen.write(`waiting: ${text}\n`);
  }
}

function hintFor(result: StackResult, { logs, watch, state }: TextOptions): string | undefined {
  const { status, failed, reason = '', events } = result;
  if (/No module named 'boto(3|core)'/.test(reason)) return 'Lambda brings boto3; here, pip install boto3';
  const [, output] = /Vendor response doesn't contain (\S+) attribute/.exec(reason) ?? [];
  if (output) return `Create and Update must both return ${output}: in outputs, or in Data if relayed`;
  if (status === 'DELETE_FAILED') {
    return 'destroy runs the deployed code, as AWS does; --retain-resources ID leaves a resource behind';
  }
  if (state !== undefined && (status === 'CREATE_FAILED' || status === 'UPDATE_FAILED')) {
    return 'deploy --no-rollback retries from here; rollback returns to the last stable state';
  }
  const saysExists = /already exists|exists already/i.test(reason);
  const hasFailedCreate = events.some((event) => event.status === 'CREATE_FAILED');
  if (status === 'UPDATE_ROLLBACK_COMPLETE' && hasFailedCreate && saysExists) {
    return 'if you have renamed the construct, keep its old logical ID with overrideLogicalId';
  }
  const wasHandlerCalled = events.some(({ type }) => isCustomResource(type));
  if (failed) return wasHandlerCalled && !logs ? '--logs shows what the functions have logged' : undefined;
  const why = state === undefined ? 'there is no --state FILE' : `${state} had no stack to update`;
  if (status === 'CREATE_COMPLETE' && events.length > 0) return `this is a new stack, because ${why}`;
  if (wasHandlerCalled || watch || status === 'DELETE_COMPLETE') return hintOfRename(events);
  if (events.length === 0) return 'if you have changed the app, run cdk synth first';
  if (status !== 'UPDATE_COMPLETE') return undefined;
  return 'handlers run only if a property changes; deploy --watch runs them after each change';
}

/** A renamed construct is a new resource. If it has the old one's id, the old one's Delete may delete it. */
function hintOfRename(events: readonly StackEvent[]): string | undefined {
  const things = events
    .filter(({ type }) => isCustomResource(type))
    .map((event) => ({ ...event, id: stripIdSuffix(event.physicalId ?? '') }));
  for (const { logicalId, type, id } of things.filter(({ status }) => status === 'DELETE_COMPLETE')) {
    const heir = things.find(
      (made) =>
        made.status === 'CREATE_COMPLETE' && made.type === type && made.id === id && made.logicalId !== logicalId,
    );
    if (heir === undefined) continue;
    return (
      `${logicalId} was deleted, and ${heir.logicalId} has the same physical ID "${id}". Unless delete ` +
      'checks the ownership mark, that thing is gone: keep the logical ID when you rename a construct'
    );
  }
  return undefined;
}

/** One object a line; `record` says which kind it is. */
export class JsonReporter implements Reporter {
  public readonly progress = new Progress();

  constructor(private readonly screen: Screen) {}

  event(event: StackEvent): void {
    this.progress.observe(event);
    this.line({ record: 'event', ...event });
  }

  log(line: LogLine | HostMessage): void {
    this.line({ record: 'log', ...line });
  }

  /** Without the events: each has had its line. */
  result({ stackName, status, failed, reason, outputs }: StackResult): void {
    this.line({ record: 'result', stackName, status, failed, reason, outputs });
  }

  tick(now: number): void {
    const message = this.progress.textAfterSilence(now);
    if (message !== '') this.line({ record: 'waiting', message });
  }

  private line(record: object): void {
    this.screen.write(`${maskedJson(record)}\n`);
  }
}
