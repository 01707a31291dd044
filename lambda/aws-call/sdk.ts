/** The AWS SDK that Lambda provides. */
import { createRequire } from 'node:module';
import { ServicePackage } from '../../src/aws-call/model/service-package';
import { REFERENCE, type SentCreate, type SentRead } from '../../src/aws-call/wire';
import { membersOf } from '../runtime/text/values';

/** A client of some service. */
export interface Client {
  readonly config: {
    endpointProvider?(parameters: object): { readonly url: URL };
  };
  send(command: unknown, options?: { readonly abortSignal: AbortSignal }): Promise<unknown>;
  destroy(): void;
}

const TOO_NEW = 'A correct name may be newer than the AWS SDK in Lambda';

/** Loads late, because a client takes most of a cold start. `import` would not look where Lambda has it. */
export function loadService(service: string): ServicePackage {
  const name = `@aws-sdk/client-${service}`;
  try {
    return new ServicePackage(service, createRequire(__filename)(name));
  } catch (cause) {
    if (membersOf(cause).code !== 'MODULE_NOT_FOUND') throw cause;
    throw new Error(`There is no package ${name}. ${TOO_NEW}`, { cause });
  }
}

export function createClient(service: ServicePackage, config: object): Client {
  return Reflect.construct(expectFound(service.findClient(), `a client of ${service.name}`), [config]);
}

export function expectFound(found: CallableFunction | undefined, what: string): CallableFunction {
  if (found === undefined) throw new Error(`Cannot find ${what}. ${TOO_NEW}.`);
  return found;
}

/**
 * Checks calls against the SDK's models before any of them is sent. The SDK itself would drop a parameter
 * that it does not know, and a wrong path would show only after the call has changed something.
 */
export function checkCalls(...calls: readonly ((SentCreate & SentRead) | undefined)[]): void {
  const isUnresolved = (value: unknown): boolean => typeof value === 'string' && value.search(REFERENCE) >= 0;
  for (const call of calls.flatMap((one) => [one, one?.waitFor])) {
    const [problem] = call === undefined ? [] : loadService(call.service).check(call, isUnresolved);
    if (problem === undefined) continue;
    const name = `${call?.service}:${call?.action}`;
    throw new Error(`Nothing was sent, because ${name} is invalid: ${problem} ${TOO_NEW}.`);
  }
}
