/** The hint for an attribute that the template reads, and that a custom resource's response lacks. */
import { MISSING_ATTRIBUTE } from '../../cloudformation/protocol/messages';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { LocalCloudFormation } from '../../local-cloudformation';

export async function findOutputHint(
  { reason = '', events }: StackResult,
  cloudFormation: LocalCloudFormation,
): Promise<string | undefined> {
  const [, output, stackName = '', logicalId = ''] = MISSING_ATTRIBUTE.exec(reason) ?? [];
  if (output === undefined) return undefined;

  // A resource with an event has just responded, so no earlier rollback is the cause.
  const hasEvent = events.some((event) => event.stackName === stackName && event.logicalId === logicalId);
  const erased = hasEvent ? [] : await cloudFormation.listErasedOutputs(stackName, logicalId);
  if (erased.includes(output)) {
    return (
      `An earlier rollback erased the output ${output} of ${logicalId}, as happens if its thing is missing, or if ` +
      'its call fails again. Restore the thing, or remove that cause. Then change a property, so that an Update returns ' +
      'the output.'
    );
  }

  return (
    `If the handler is yours, Create and Update must both return ${output}: in outputs, or in Data for a plain Lambda ` +
    'handler. New code alone sends no Update, so also change a property.'
  );
}
