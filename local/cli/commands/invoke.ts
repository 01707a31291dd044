import { readFile } from 'node:fs/promises';
import { createEvent, deleteEvent, updateEvent } from '../../in-process/raw-events';
import { isRecord, jsonOrText } from '../../json';
import { InvocationResult } from '../../lambda/invocation';
import { LocalCloudFormation } from '../../local-cloudformation';
import { PendingResponse } from '../../store/pending-response';
import { InvokeCommand } from '../arguments/command-line';
import { checkStateExists, openCloudFormation, stackOf } from '../open-cloudformation';
import { maskedJson } from '../output/mask';
import { JsonReporter, TextReporter } from '../output/reporter';
import { Io, Screen } from '../output/screen';
import { ExitCode, UsageError } from '../usage-error';

/** Runs one function of a stack, as a synchronous invocation does, with an event as it is; only a `ResponseURL` is replaced. */
export async function invoke(command: InvokeCommand, io: Io): Promise<ExitCode> {
  checkStateExists(command);
  const { stackName } = await stackOf(command.assembly, command.stack);
  const event = await readEvent(command.event, io);
  const screen = new Screen(io.stdout);
  const report = await invokeIn({ ...command, stack: stackName }, event, screen);
  screen.write(command.json ? `${maskedJson({ record: 'result', ...report })}\n` : reportText(report));
  return exitCodeOf(report);
}

async function invokeIn(command: InvokeCommand, event: unknown, screen: Screen): Promise<InvocationReport> {
  const { settings, json } = command;
  const reporter = json ? new JsonReporter(screen) : new TextReporter(screen);
  const cloudFormation = await openCloudFormation(command, {
    ...settings,
    standInsOnly: true,
    lambda: { ...settings.lambda, log: (line) => reporter.log(line) },
  });
  try {
    const functionArn = await findFunction(cloudFormation, command);
    const pending = await cloudFormation.openResponse();
    const result = await cloudFormation.lambda.invoke(functionArn, answeredAt(event, pending.url));
    return invocationReport(result, pending);
  } finally {
    await cloudFormation.close();
  }
}

/** Without a state the stack is set up for this one invocation: its functions read what they need of it, and nothing of it runs. */
async function findFunction(
  cloudFormation: LocalCloudFormation,
  { state, stack: stackName, parameters, logicalId }: InvokeCommand,
): Promise<string> {
  if (state === undefined) {
    const { failed, reason = '' } = await cloudFormation.deploy(stackName, { parameters });
    if (failed) throw new UsageError(`${stackName}: the function cannot be set up: ${reason}`, 'invoke');
  }
  const functions = new Map(Object.entries((await cloudFormation.stack(stackName)).functions));
  const functionArn = functions.get(logicalId);
  if (functionArn !== undefined) return functionArn;
  throw new UsageError(
    `logical id: expected a function that ${stackName} holds, one of [${[...functions.keys()].join(', ')}], got "${logicalId}"`,
    'invoke',
  );
}

/** @param file `-` is the standard input */
async function readEvent(file: string, io: Io): Promise<unknown> {
  const text =
    file === '-'
      ? await io.readStdin()
      : await readFile(file, 'utf8').catch((cause: unknown) => {
          const fix = 'give a file that holds the event as JSON, or - for the standard input';
          throw new UsageError(`--event: "${file}" cannot be read; ${fix}`, 'invoke', { cause });
        });
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch (cause) {
    // Not the parser's message: it quotes the event, which may hold secrets.
    const source = file === '-' ? 'the standard input' : `"${file}"`;
    throw new UsageError(`--event: ${source} holds no JSON; write one JSON value`, 'invoke', { cause });
  }
}

/**
 * The event with `url` as the place of the answer, if it is a request to a custom resource, by SNS or not.
 * What a request lacks is filled in.
 *
 * An event that was copied from a real stack must not answer for that stack.
 */
export function answeredAt(event: unknown, url: string): unknown {
  if (isRequest(event)) return { ...EVENTS.get(event.RequestType)?.(), ...event, ResponseURL: url };
  if (!isRecord(event) || !Array.isArray(event.Records)) return event;
  return { ...event, Records: event.Records.map((record: unknown) => answeredRecord(record, url)) };
}

function answeredRecord(record: unknown, url: string): unknown {
  if (!isRecord(record) || !isRecord(record.Sns) || typeof record.Sns.Message !== 'string') return record;
  const request = jsonOrText(record.Sns.Message);
  if (!isRequest(request)) return record;
  return { ...record, Sns: { ...record.Sns, Message: JSON.stringify(answeredAt(request, url)) } };
}

/** Every field that CloudFormation sends, by the type of the request. */
const EVENTS = new Map<unknown, () => object>([
  ['Create', createEvent],
  ['Update', updateEvent],
  ['Delete', deleteEvent],
]);

function isRequest(event: unknown): event is Readonly<Record<string, unknown>> {
  return isRecord(event) && typeof event.RequestType === 'string';
}

export interface InvocationReport {
  readonly payload: unknown;
  readonly functionError?: 'Unhandled';
  /** The body that was PUT, parsed if it is JSON; undefined = none was accepted. */
  readonly response?: unknown;
  /** PUTs that S3 would have refused, such as `403 SignatureDoesNotMatch`. */
  readonly refused: readonly string[];
}

export function invocationReport(
  { payload, functionError }: InvocationResult,
  { puts, refused }: PendingResponse,
): InvocationReport {
  const body = puts.at(-1)?.body;
  return {
    payload,
    functionError,
    response: body === undefined ? undefined : jsonOrText(body),
    refused: refused.map(({ status, why }) => `${status} ${why}`),
  };
}

export function exitCodeOf({ payload, functionError, response, refused }: InvocationReport): ExitCode {
  const unsent = response === undefined && refused.length > 0;
  // A function that does not send its answer returns it, as such or for a responder.
  const failed = [response, payload, isRecord(payload) ? payload.answer : undefined].some(
    (answer) => isRecord(answer) && answer.Status === 'FAILED',
  );
  return functionError !== undefined || unsent || failed ? ExitCode.FAILED : ExitCode.COMPLETE;
}

export function reportText({ payload, functionError, response, refused }: InvocationReport): string {
  return [
    `\n${functionError === undefined ? 'Returned' : 'Function error'}:\n${pretty(payload)}\n`,
    ...refused.map((why) => `\nPUT to the ResponseURL was refused: ${why}\n`),
    ...(response === undefined ? [] : [`\nSent to the ResponseURL:\n${pretty(response)}\n`]),
  ].join('');
}

function pretty(value: unknown): string {
  return JSON.stringify(value, undefined, 2) ?? 'null';
}
