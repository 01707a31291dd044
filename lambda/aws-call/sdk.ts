/** The AWS SDK that Lambda provides. */
import { createRequire } from 'node:module';
import { ServicePackage } from '../../src/aws-call/model/service-package';
import { NOT_IN_SDK } from '../../src/wire/aws-call';
import { ONLY_MISSING_LOCALLY } from '../shared/packaging-fixes';
import { toRecord } from '../shared/values';

/** A client of some service. */
export interface Client {
  readonly config: {
    endpointProvider?(parameters: object): { readonly url: URL };
  };
  send(command: unknown, options?: { readonly abortSignal: AbortSignal }): Promise<unknown>;
  destroy(): void;
}

export const TOO_NEW = 'A correct name may be newer than the AWS SDK in Lambda';

/** Loads late, because a client takes most of a cold start. `import` would not look where Lambda has it. */
export function loadService(service: string): ServicePackage {
  const name = `@aws-sdk/client-${service}`;
  try {
    return new ServicePackage(service, createRequire(__filename)(name));
  } catch (cause) {
    const { code, message } = toRecord(cause);
    if (code !== 'MODULE_NOT_FOUND' || String(message).includes(ONLY_MISSING_LOCALLY)) throw cause;
    throw new Error(`There is no package ${name}. ${TOO_NEW}`, { cause });
  }
}

export function createClient(service: ServicePackage, config: object): Client {
  return Reflect.construct(expectFound(service.findClient(), `a client of ${service.name}`), [config]);
}

export function expectFound(found: CallableFunction | undefined, what: string): CallableFunction {
  if (found === undefined) throw new Error(`${NOT_IN_SDK} ${what}. ${TOO_NEW}.`);
  return found;
}

/**
 * A global service, such as IAM or Route 53, has the same things in every region.
 *
 * @returns undefined for an invalid name, or an endpoint that depends on the request. An error would also fail the
 * rollback, which compares the same two regions
 */
export function hasOneEndpoint(service: string, region?: string, otherRegion?: string): boolean | undefined {
  let client: Client | undefined;
  try {
    client = createClient(loadService(service), { region });
    const [one, other] = [region, otherRegion].map(
      (Region) => client?.config.endpointProvider?.({ Region, UseFIPS: false, UseDualStack: false }).url.host,
    );
    return one === other;
  } catch {
    return undefined;
  } finally {
    client?.destroy();
  }
}
