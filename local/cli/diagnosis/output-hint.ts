/** The hint for an attribute that the template reads, and that a custom resource's response lacks. */
import { AWS_CALL_TYPE, KEPT_OUTPUT_TYPE } from '../../../src/wire/aws-call';
import { DEPLOY_TASK_TYPE } from '../../../src/wire/deploy-task';
import { MISSING_ATTRIBUTE } from '../../cloudformation/protocol/messages';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { LocalCloudFormation } from '../../local-cloudformation';

/** The user has not written their handlers. The first is the type of an `AwsCustomResource`. */
const READY_MADE_TYPES: readonly string[] = ['Custom::AWS', AWS_CALL_TYPE, KEPT_OUTPUT_TYPE, DEPLOY_TASK_TYPE];

export async function findOutputHint(
  { reason = '', events }: StackResult,
  cloudFormation: LocalCloudFormation,
): Promise<string | undefined> {
  const [, output, stackName, logicalId = ''] = MISSING_ATTRIBUTE.exec(reason) ?? [];
  if (output === undefined) return undefined;

  // A resource that was rolled back has left its stack, and one that has not changed has no events.
  const event = events.find((candidate) => candidate.stackName === stackName && candidate.logicalId === logicalId);
  const { type = '' } = event ?? (await cloudFormation.stack(stackName)).resources[logicalId] ?? {};
  if (READY_MADE_TYPES.includes(type)) return undefined;

  const rule = `Create and Update must both return ${output} in outputs, or in Data with a RelayProvider.`;
  return event ? rule : `${rule} New code alone sends no Update, so also change a property.`;
}
