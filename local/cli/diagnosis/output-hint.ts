/** The hint for an attribute that the template reads, and that a custom resource's response lacks. */
import { AWS_CALL_TYPE, KEPT_OUTPUT_TYPE } from '../../../src/wire/aws-call';
import { DEPLOY_TASK_TYPE } from '../../../src/wire/deploy-task';
import { MISSING_ATTRIBUTE } from '../../cloudformation/protocol/messages';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { LocalCloudFormation } from '../../local-cloudformation';

/** The user has not written their handlers. The first is the type of an `AwsCustomResource`. */
const READY_MADE_TYPES: readonly string[] = ['Custom::AWS', AWS_CALL_TYPE, KEPT_OUTPUT_TYPE, DEPLOY_TASK_TYPE];

/** https://docs.aws.amazon.com/cdk/api/v2/docs/aws-cdk-lib.custom_resources-readme.html#handling-lifecycle-events-onevent */
const IN_DATA = 'in Data. The Provider ignores a returned Status, so use --logs to find an error that was not thrown.';

/** @param behindProvider the logical IDs whose requests have gone to aws-cdk-lib's `Provider` */
export async function findOutputHint(
  { reason = '', events }: StackResult,
  cloudFormation: LocalCloudFormation,
  behindProvider: ReadonlySet<string>,
): Promise<string | undefined> {
  const [, output, stackName = '', logicalId = ''] = MISSING_ATTRIBUTE.exec(reason) ?? [];
  if (output === undefined) return undefined;

  // A resource that was rolled back has left its stack, and one that has not changed has no events.
  const event = events.find((candidate) => candidate.stackName === stackName && candidate.logicalId === logicalId);
  const erased = event ? [] : await cloudFormation.listErasedOutputs(stackName, logicalId);
  if (erased.includes(output)) {
    return (
      `An earlier rollback erased the output ${output} of ${logicalId}, as happens if its thing is missing, or if ` +
      'its call fails again. Restore the thing, or remove that cause. Then change a property, so that an Update returns ' +
      'the output.'
    );
  }

  const { type = '' } = event ?? (await cloudFormation.stack(stackName)).resources[logicalId] ?? {};
  if (READY_MADE_TYPES.includes(type)) return undefined;

  const place = behindProvider.has(logicalId)
    ? IN_DATA
    : 'in outputs, or in Data for a plain Lambda handler, even with a RelayProvider.';
  const rule = `Create and Update must both return ${output} ${place}`;
  return event ? rule : `${rule} New code alone sends no Update, so also change a property.`;
}
