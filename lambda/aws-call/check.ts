/**
 * Checks calls against the SDK's models before any of them is sent. The SDK itself would drop a parameter
 * that it does not know, and a wrong path would show only after the call has changed something.
 */
import { isSameRequest, isSameValue } from './compare';
import { loadService, TOO_NEW } from './sdk';
import { describeCall } from './send';
import { REFERENCE, type SentCalls, type SentCreate, type SentRead } from '../../src/wire/aws-call';
import type { ResourceRequest } from '../runtime';
import { formatError } from '../shared/reason';

type Call = SentCreate & SentRead;

/**
 * Returns the first problem that is new. A request that `before` has too may keep its problems, because
 * `AwsCustomResource` and earlier versions have accepted them.
 */
export function findInvalidCall(
  calls: SentCalls,
  before: SentCalls,
  { log, stackId }: Pick<ResourceRequest, 'log' | 'stackId'>,
): string | undefined {
  const oldCalls = listCalls({ ...before, update: before.update ?? before.create });
  for (const [index, call] of listCalls(calls).entries()) {
    const old = oldCalls[index];
    if (call === undefined || isSameValue(call, old)) continue;

    const name = describeCall(call);
    try {
      const accepted = old !== undefined && isSameRequest(call, old, stackId) ? listProblems(old) : [];
      const problem = listProblems(call).find((candidate) => !accepted.includes(candidate));
      if (problem !== undefined) {
        return `Nothing was sent, because ${name} is invalid: ${problem} ${TOO_NEW}.`;
      }

      // An output cannot fail the resource, because the template may not read it.
      for (const path of call.outputPaths ?? []) {
        for (const mistake of checkOutput(call, path)) log.warn(`${name}: ${mistake}`);
      }

      if (!loadService(call.service).lacksSchema(call.action)) continue;
      log.warn(
        `${name} was not checked, and only its binary parameters are converted, because the AWS SDK ` +
          'in Lambda has no schemas.',
      );
    } catch (error) {
      return `Nothing was sent. ${formatError(error)}`;
    }
  }

  return undefined;
}

export function isValid(calls: SentCalls): boolean {
  try {
    return listCalls(calls).every((call) => call === undefined || listProblems(call).length === 0);
  } catch {
    return false;
  }
}

/** Whether the model allows the field in the call's response. */
export const mayReturn = (call: SentCreate, path: string): boolean => checkOutput(call, path).length === 0;

function checkOutput({ service, action }: SentCreate, path: string): string[] {
  return loadService(service).check({ service, action, outputPaths: [path] }, isUnresolved);
}

/** Each kind of call has the same index for all resources. */
function listCalls(calls: SentCalls): (Call | undefined)[] {
  const { update, create = update, delete: remove, read, outputPaths } = calls;
  return [create && { ...create, outputPaths }, update, remove].flatMap((call) => [call, call?.waitFor]).concat(read);
}

function listProblems(call: Call): string[] {
  return loadService(call.service).check({ ...call, outputPaths: undefined }, isUnresolved);
}

const isUnresolved = (value: unknown): boolean => typeof value === 'string' && value.search(REFERENCE) >= 0;
