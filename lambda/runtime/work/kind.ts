/** A kind of resource: the methods that an author wrote for it, and its contract, if there is one. */
import type { AnyContract } from '../../../src/contract';
import { outputFaults } from '../../../src/contract/outputs';
import { asGiven, readProperties, type ReadProperties } from '../../../src/contract/validate';
import { flatten, plainOutputs, type Data } from '../../shared/protocol/flatten';
import { failWith } from '../../shared/reason';
import type { Secrets } from '../../shared/secrets';
import type { ReplaceOn } from '../things/identity';
import type { CreateRequest, PhysicalResourceRequest, PollRequest, Properties, ResourceRequest } from '../types';

/** The author's methods. They may return anything, because nobody checks types in JavaScript. */
export interface Methods {
  readonly update: 'replace' | ((request: PhysicalResourceRequest) => unknown);
  readonly deleteUnknown?: 'delete' | ((request: ResourceRequest) => unknown);
  readonly recreateIfMissing?: boolean;
  create(request: CreateRequest): unknown;
  delete(request: PhysicalResourceRequest): unknown;
  read?(request: PhysicalResourceRequest): unknown;
  poll?(request: PollRequest): unknown;
}

export interface HandlerDefinition {
  readonly handlers: Methods & { readonly replaceOn?: readonly string[] };
  readonly contract?: AnyContract;
}

export function replaceOnOf({ handlers, contract }: HandlerDefinition): ReplaceOn {
  return handlers.update === 'replace' ? 'all' : (contract?.replaceOn ?? handlers.replaceOn ?? []);
}

/**
 * Reads properties by the contract. Without a contract, the methods get what the stack gives. Never throws.
 */
export async function readBy({ contract }: HandlerDefinition, given: Properties): Promise<ReadProperties> {
  return contract ? readProperties(contract.properties, given) : asGiven(given);
}

/**
 * Outputs as CloudFormation gets them.
 *
 * @param secrets gets the secret outputs
 * @throws an error that names the output that cannot be sent
 */
export function dataOf({ contract }: HandlerDefinition, outputs: unknown, secrets: Secrets): Data | undefined {
  if (!contract) return outputs === undefined ? undefined : flatten(outputs);
  const returned = plainOutputs(outputs ?? {});
  // First of all, because the errors below must not show secrets.
  secrets.addValues(contract.secretOutputs.flatMap((name) => returned[name] ?? []));
  const faults = outputFaults(contract.outputs, returned);
  if (faults.length === 0) return flatten(returned);
  failWith(`outputs of ${contract.resourceType} do not fit its contract: ${faults.join('; ')}`);
}
