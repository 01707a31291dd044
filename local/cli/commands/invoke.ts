import { readEvent } from './read-event';
import { distributeParameters } from './stack-parameters';
import { maskValues } from '../../cloudformation/stack/descriptions';
import { createEvent, deleteEvent, updateEvent } from '../../in-process/raw-events';
import { extendTimeouts } from '../../inspected-provider';
import { InvocationResult } from '../../lambda/invocation';
import { repeatWithPackages } from '../../lambda/runtimes/sdk-cache';
import { LocalCloudFormation } from '../../local-cloudformation';
import { isRecord, tryParseJson } from '../../shared/json';
import { PendingResponse } from '../../store/pending-response';
import { InvokeCommand } from '../arguments/command-line';
import { SdkInstaller } from '../install-sdk/sdk-installer';
import { checkStateExists, openCloudFormation, loadStack } from '../open-cloudformation';
import { toMaskedJson } from '../output/mask';
import { JsonReporter, TextReporter } from '../output/reporter';
import { Io, Screen } from '../output/screen';
import { ExitCode, UsageError } from '../usage-error';

/** Invokes one function of a stack synchronously. A custom resource request gets a local `ResponseURL`. */
export async function invoke(command: InvokeCommand, io: Io): Promise<ExitCode> {
  checkStateExists(command);
  const stack = await loadStack(command.assembly, command.stack);
  const [{ parameters = {} } = {}] =
    command.state === undefined ? distributeParameters(command.parameters, [stack]) : [];
  const event = await readEvent(command.event, io);

  const screen = new Screen(io.stdout);
  const report = await invokeFunction(
    { ...command, stack: command.stack ?? stack.stackName, parameters },
    event,
    screen,
    io,
  );
  screen.write(command.json ? `${toMaskedJson({ record: 'result', ...report })}\n` : formatReport(report));
  return toExitCode(report);
}

async function invokeFunction(
  command: InvokeCommand,
  event: unknown,
  screen: Screen,
  io: Io,
): Promise<InvocationReport> {
  const { settings, json } = command;
  const reporter = json ? new JsonReporter(screen) : new TextReporter(screen);
  const cloudFormation = await openCloudFormation(command, io, {
    ...settings,
    // Without a state file, the stack is deployed with stand-ins, and must create nothing in the emulator.
    emulator: command.state === undefined ? undefined : settings.lambda.environment.AWS_ENDPOINT_URL,
    standInsOnly: true,
    lambda: { ...settings.lambda, sdkCache: new SdkInstaller(command, io, screen), log: (line) => reporter.log(line) },
  });

  try {
    const functionArn = await findFunction(cloudFormation, command);
    const { lambda } = cloudFormation;
    const report = await repeatWithPackages({
      send: async () => {
        const pending = await cloudFormation.openResponse();
        const sent = redirectResponse(event, pending.url, lambda.inspector !== undefined);
        return createReport(await lambda.invoke(functionArn, sent), pending);
      },
      readFailure: (result) => (toExitCode(result) === ExitCode.FAILED ? JSON.stringify(result) : undefined),
      install: async (name) => lambda.installPackage(name),
    });

    lambda.inspector?.reportIfUnused();
    return report;
  } finally {
    await cloudFormation.close();
  }
}

/**
 * Finds the function's ARN. Without a state file, this first deploys the stack with stand-ins, so that the function's
 * environment variables resolve. No handler runs during that deployment.
 */
async function findFunction(
  cloudFormation: LocalCloudFormation,
  { state, stack: stackName, parameters, logicalId }: InvokeCommand,
): Promise<string> {
  if (state === undefined) {
    const { failed, reason = '' } = await cloudFormation.deploy(stackName, { parameters });
    if (failed) throw new UsageError(`Cannot set up the functions of ${stackName}: ${reason}`, 'invoke');
  }

  const functions = new Map(Object.entries((await cloudFormation.stack(stackName)).functions));
  const functionArn = functions.get(logicalId);
  if (functionArn !== undefined) return functionArn;

  throw new UsageError(
    `${stackName} has no function with the logical ID "${logicalId}". Its functions are [${[...functions.keys()].join(', ')}].`,
    'invoke',
  );
}

/**
 * Sets the `ResponseURL` of a custom resource request, direct or in an SNS message, and fills in its missing fields.
 * Other events are returned unchanged.
 *
 * An event that was copied from a real stack must not cause a response to that stack.
 *
 * @param isInspected whether the request may pause at a breakpoint, which its `ServiceTimeout` must allow for
 */
export function redirectResponse(event: unknown, url: string, isInspected = false): unknown {
  if (isRequest(event)) {
    const { ResourceType: type, ResourceProperties: properties } = event;
    const extended = isInspected && isRecord(properties) && { ResourceProperties: extendTimeouts(type, properties) };
    return { ...EVENTS.get(event.RequestType)?.(), ...event, ...extended, ResponseURL: url };
  }
  if (!isRecord(event) || !Array.isArray(event.Records)) return event;
  return { ...event, Records: event.Records.map((record: unknown) => redirectRecord(record, url, isInspected)) };
}

function redirectRecord(record: unknown, url: string, isInspected: boolean): unknown {
  if (!isRecord(record) || !isRecord(record.Sns) || typeof record.Sns.Message !== 'string') return record;
  const request = tryParseJson(record.Sns.Message);
  if (!isRequest(request)) return record;
  return { ...record, Sns: { ...record.Sns, Message: JSON.stringify(redirectResponse(request, url, isInspected)) } };
}

/** Builders for a complete request, by request type. */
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
  /** The body of the last accepted PUT, parsed if it is JSON. It is undefined if no PUT was accepted. */
  readonly response?: unknown;
  /** The PUTs that S3 would have rejected, such as `403 SignatureDoesNotMatch`. */
  readonly refused: readonly string[];
}

export function createReport(
  { payload, functionError }: InvocationResult,
  { puts, refused }: PendingResponse,
): InvocationReport {
  const body = puts.at(-1)?.body;
  return {
    payload: maskOutputs(payload),
    functionError,
    response: body === undefined ? undefined : maskOutputs(tryParseJson(body)),
    refused: refused.map(({ status, why }) => `${status} ${why}`),
  };
}

/** Masks secret outputs in a response, or in a result that wraps one for the responder. */
function maskOutputs(response: unknown): unknown {
  if (!isRecord(response)) return response;
  if ('answer' in response) return { ...response, answer: maskOutputs(response.answer) };
  return response.NoEcho && isRecord(response.Data) ? { ...response, Data: maskValues(response.Data) } : response;
}

export function toExitCode({ payload, functionError, response, refused }: InvocationReport): ExitCode {
  const unsent = response === undefined && refused.length > 0;
  // A function that does not send its response returns it, either directly or wrapped for the responder.
  const failed = [response, payload, isRecord(payload) ? payload.answer : undefined].some(
    (candidate) => isRecord(candidate) && candidate.Status === 'FAILED',
  );
  return functionError !== undefined || unsent || failed ? ExitCode.FAILED : ExitCode.COMPLETE;
}

export function formatReport({ payload, functionError, response, refused }: InvocationReport): string {
  return [
    `\n${functionError === undefined ? 'Returned' : 'Function error'}:\n${formatJson(payload)}\n`,
    ...refused.map((why) => `\nA PUT to the ResponseURL was rejected: ${why}\n`),
    ...(response === undefined ? [] : [`\nSent to the ResponseURL:\n${formatJson(response)}\n`]),
  ].join('');
}

function formatJson(value: unknown): string {
  return JSON.stringify(value, undefined, 2) ?? 'null';
}
