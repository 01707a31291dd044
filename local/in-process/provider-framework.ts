/**
 * Does for `onEvent` and `isComplete` handlers what the framework of aws-cdk-lib's `Provider` does on AWS.
 *
 * https://docs.aws.amazon.com/cdk/api/v2/docs/aws-cdk-lib.custom_resources-readme.html#provider-framework
 */
import { AsyncResource } from 'node:async_hooks';
import { callHandler, LambdaFunction, LocalLogEntry } from './call-handler';
import { LambdaContext } from './lambda-context';
import { computeWaitingTime } from '../../lambda/shared/protocol/deadline';
import { computePollDelay, isPollEvent } from '../../lambda/shared/protocol/poll';
import { parseRequest } from '../../lambda/shared/protocol/request';
import { publishError } from '../../lambda/shared/publish-error';
import { describeType } from '../../lambda/shared/values';
import { toMembers } from '../../src/contract/values';
import { PENDING } from '../../src/wire';
import { getErrorMessage, isRecord, toRecord } from '../shared/json';

/** The handlers of a `Provider` from `aws-cdk-lib/custom-resources`. They return their result instead of responding. */
export interface ProviderHandlers {
  /** The handler of the provider's `onEventHandler`, or that of a `CustomResourceProvider`. */
  readonly onEvent: LambdaFunction;

  /**
   * The handler of the provider's `isCompleteHandler`.
   *
   * @default - a request is complete when `onEvent` returns
   */
  readonly isComplete?: LambdaFunction;
}

type Members = Readonly<Record<string, unknown>>;

/** The framework's ID for a failed Create. It does not pass the Delete for this ID to `onEvent`. */
const CREATE_FAILED = 'AWSCDK::CustomResourceProviderFramework::CREATE_FAILED';

/** The handler times out this much earlier than the invocation around it, which then still responds. */
const RESPONSE_RESERVE_MS = 20;

/** The real clock, which also dates the `ResponseURL`. A test may fake the global one. */
const realNow = Date.now;

/**
 * Returns the function that CloudFormation would invoke for a handler.
 *
 * @param caller the name with which errors start
 * @throws if the handler is neither a function nor the handlers of a `Provider`
 */
export function toLambdaFunction(handler: LambdaFunction | ProviderHandlers, caller: string): LambdaFunction {
  if (typeof handler === 'function') return handler;

  const given: unknown = handler;
  if (!isRecord(given) || typeof given.onEvent !== 'function') {
    const got = isRecord(given) ? `an object with [${Object.keys(given).join(', ')}]` : describeType(given);
    const fix = isRecord(given) ? " For aws-cdk-lib's Provider, pass { onEvent, isComplete }." : '';
    throw new Error(`${caller}: handler must be the function that Lambda calls. Got ${got}.${fix}`);
  }
  if (given.isComplete !== undefined && typeof given.isComplete !== 'function') {
    throw new Error(`${caller}: isComplete must be a function. Got ${describeType(given.isComplete)}.`);
  }

  // A module may be passed whole, so other members are allowed. One that looks like `isComplete` would be ignored.
  const misspelled = Object.keys(given).find((name) => /^is_?complete/i.test(name));
  if (given.isComplete === undefined && misspelled !== undefined && misspelled !== 'isComplete') {
    throw new Error(`${caller}: Pass ${misspelled} under the name isComplete.`);
  }

  return async (event: Members, context: LambdaContext) => ({ answer: await respond(handler, event, context) });
}

/** Returns the resource type of the contract that a handler was defined with, if any. */
export function findContractType(handler: LambdaFunction | ProviderHandlers): string | undefined {
  const { resourceType } = toMembers(handler);
  return typeof resourceType === 'string' ? resourceType : undefined;
}

async function respond(handlers: ProviderHandlers, event: Members, context: LambdaContext): Promise<Members> {
  const { onEvent, isComplete } = handlers;
  const request = removePropertyTypes(toRecord(isPollEvent(event) ? event.Request : event));
  const { RequestId, StackId, LogicalResourceId } = request;

  // What `onEvent` has returned, with the physical ID.
  let begun = isPollEvent(event) ? toRecord(event.Poll.Pending) : undefined;
  const reply = (members: Members): Members => {
    const { PhysicalResourceId = request.PhysicalResourceId ?? CREATE_FAILED } = begun ?? {};
    return { RequestId, StackId, LogicalResourceId, PhysicalResourceId, Status: 'SUCCESS', ...members };
  };

  if (request.RequestType === 'Delete' && request.PhysicalResourceId === CREATE_FAILED) return reply({});
  try {
    begun ??= addPhysicalId(request, await invoke(onEvent, request, context));
    if (isComplete === undefined) return reply({ Data: begun.Data, NoEcho: Boolean(begun.NoEcho) });

    const { IsComplete, ...result } = await invoke(isComplete, { ...request, ...begun }, context);
    const Data = toRecord(result.Data);
    if (IsComplete) {
      const { PhysicalResourceId, NoEcho } = { ...begun, ...result };
      return reply({
        PhysicalResourceId,
        Data: { ...toRecord(begun.Data), ...Data },
        NoEcho: Boolean(begun.NoEcho || NoEcho),
      });
    }

    if (Object.keys(Data).length > 0) throw new Error('isComplete must not return Data while IsComplete is false.');
    const now = realNow();
    if (computePollDelay(computeWaitingTime(parseRequest(event), now), now) <= 0) {
      throw new Error('Operation timed out');
    }
    return reply({ Status: PENDING, Pending: begun });
  } catch (error) {
    publishError({ lambdaContext: context, error });
    return reply({ Status: 'FAILED', Reason: getErrorMessage(error) });
  }
}

/** Only this package's constructs send the types, and a handler may pass all of its properties to an API. */
function removePropertyTypes(request: Members): Members {
  const remove = ({ PropertyTypes: _, ...properties }: Members): Members => properties;
  return Object.fromEntries(
    Object.entries(request).map(([name, value]) => [
      name,
      name.endsWith('Properties') ? remove(toRecord(value)) : value,
    ]),
  );
}

function addPhysicalId(request: Members, result: Members): Members {
  const { RequestType, RequestId, PhysicalResourceId: current = RequestId } = request;
  const id = result.PhysicalResourceId || current;
  if (RequestType === 'Delete' && id !== current) {
    throw new Error(`onEvent must not change the physical ID in a Delete, from "${current}" to "${id}".`);
  }
  return { ...result, PhysicalResourceId: id };
}

/** Calls a handler as another function, whose event and result pass through JSON. */
async function invoke(handler: LambdaFunction, event: Members, context: LambdaContext): Promise<Members> {
  const end = await callHandler(handler, {
    event: JSON.parse(JSON.stringify(event)),
    context,
    seconds: Math.max(0, context.getRemainingTimeInMillis() - RESPONSE_RESERVE_MS) / 1000,
    // Only a handler that takes a callback has more to report after it has returned.
    responded: handler.length > 2 ? undefined : Promise.resolve(),
    onLog: AsyncResource.bind((entry: LocalLogEntry) => void process.stdout.write(`${JSON.stringify(entry)}\n`)),
  });

  if (end.kind === 'threw') throw end.error;
  if (end.kind === 'running') throw new Error('The handler was still running when its timeout expired.');
  if (end.kind === 'exited') throw new Error(`The handler exited with status ${end.status}.`);
  return toRecord(JSON.parse(JSON.stringify(end.value ?? {})));
}
