/**
 * Keeps one output of a call that must not be repeated, such as the ARN of a new thing. Never a secret.
 *
 * The outputs of an Update replace the earlier ones, and the function has no storage. So the stack reads the
 * output from a second resource, which has it as a property and in its physical ID. After an Update that did
 * not return the field, the `AwsCall`'s own resource reports `UNCHANGED`, and this one repeats its value.
 */
import * as v from 'valibot';
import { UNCHANGED, type SentKeptOutput } from '../../src/wire/aws-call';
import { decodeKeptOutput, encodeKeptOutput } from '../../src/wire/aws-call-ids';
import { DEPLOY_TASK_TYPE } from '../../src/wire/deploy-task';
import type { ResourceRequest } from '../runtime';
import type { ReadyMadeMethods } from '../runtime/ready-made';

const schema: v.GenericSchema<unknown, SentKeptOutput> = v.object({
  keptOutput: v.string(),
  value: v.unknown(),
  source: v.string(),
});

function respond({ properties, oldProperties, log }: ResourceRequest, physicalId = '') {
  const { keptOutput, value, source } = v.parse(schema, properties);
  // Each value gets its own physical ID, so that a rollback returns to the old resource and its value.
  if (value !== UNCHANGED) {
    return { physicalResourceId: encodeKeptOutput(source, value), outputs: { [keptOutput]: value } };
  }

  const oldValue = oldProperties.source === source ? oldProperties.value : UNCHANGED;
  const kept = decodeKeptOutput(source, physicalId) ?? oldValue;
  if (kept !== UNCHANGED) return { outputs: { [keptOutput]: kept } };

  // This is no failure, because the template may not read the output. If it does, CloudFormation fails.
  log.warn(
    source === DEPLOY_TASK_TYPE
      ? `The job has not run since ${keptOutput} became an output. If the stack reads it, put a new value into rerunOn, which runs the job again. So would removing that value later.`
      : `No call has returned ${keptOutput} since it became an output. If the stack reads it, check the path, or add an onRead that returns it.`,
  );
  return {};
}

export const keptOutputMethods: ReadyMadeMethods = {
  create: (request) => respond(request),
  update: (request) => respond(request, request.physicalResourceId),
  delete: () => {},
  // It creates nothing, so a cancelled Create orphans nothing.
  lacksDelete: true,
};
