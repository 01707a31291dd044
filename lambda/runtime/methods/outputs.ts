/** Applies the contract to the outputs that a method has returned. */
import type { RequestContext } from './context';
import { describeOutputIssues, listUndeclaredOutputs } from '../../../src/contract/outputs';
import { flatten, expectPlainOutputs, type Data } from '../../shared/protocol/flatten';
import { hasSecretOutput } from '../../shared/protocol/secret-outputs';
import { failWith, joinSentences } from '../../shared/reason';

/**
 * Converts outputs to the `Data` of a response.
 *
 * Those that a contract does not declare are dropped, because a handler may return an API's whole response, which can
 * gain a field at any time. Their values may be secrets, so only their names are logged.
 *
 * @throws an error that names the invalid output
 */
export function toData({ definition: { contract }, secrets, log }: RequestContext, outputs: unknown): Data | undefined {
  if (!contract) return outputs === undefined ? undefined : flatten(outputs);

  const returned = expectPlainOutputs(outputs ?? {});
  // This comes first, because the errors below must not reveal secrets.
  secrets.addValues(contract.secretOutputs.flatMap((name) => returned[name] ?? []));

  const undeclared = listUndeclaredOutputs(contract.outputs, returned);
  const notes = undeclared.length > 0 ? [`Undeclared outputs were dropped: ${undeclared.join(', ')}.`] : [];
  const declared = Object.fromEntries(
    Object.entries(returned).filter(([name]) => Object.hasOwn(contract.outputs, name)),
  );

  const faults = describeOutputIssues(contract.outputs, declared);
  if (faults.length > 0) {
    const problem = `The outputs of ${contract.resourceType} do not match its contract: ${faults.join('; ')}`;
    // An undeclared name may be the misspelling of a missing one.
    failWith(joinSentences([problem, ...notes]));
  }

  for (const note of notes) log.info(note);
  return flatten(declared);
}

/** The outputs of a ready-made resource have AWS's names, so its user could not rename a harmless one. */
export function hasUndeclaredSecret({ definition, secrets }: RequestContext, data: Data | undefined): boolean {
  return !definition.isReadyMade && hasSecretOutput(data, secrets.listStrings());
}
