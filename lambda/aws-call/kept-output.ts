/**
 * Keeps one output of a call that must not be repeated, such as the secret of a new access key.
 *
 * The outputs of an Update replace the earlier ones, and the function has no storage. So the stack reads the
 * output from a second resource, which has it as a property. After an Update that did not return the field,
 * the `AwsCall`'s own resource reports `UNCHANGED`. This resource then finds the value in its old properties,
 * and CloudFormation sends it no further Update until there is a new value.
 */
import * as v from 'valibot';
import { UNCHANGED, type SentKeptOutput } from '../../src/aws-call/wire';
import type { Handlers, ResourceRequest } from '../runtime';

const schema: v.GenericSchema<unknown, SentKeptOutput> = v.object({
  keptOutput: v.string(), value: v.unknown(), source: v.string(), noEcho: v.optional(v.boolean()),
});

function respond({ properties, oldProperties, idempotencyToken }: ResourceRequest) {
  const { keptOutput, value, source, noEcho = false } = v.parse(schema, properties);
  // Each value gets its own physical ID, so that a rollback returns to the old resource and its value.
  if (value !== UNCHANGED) return { physicalResourceId: idempotencyToken, outputs: { value }, noEcho };
  const isKnown = oldProperties.source === source && oldProperties.value !== UNCHANGED;
  if (isKnown) return { outputs: { value: oldProperties.value }, noEcho };
  throw new Error(`The output ${keptOutput} is not available, because only an earlier call returned it. Add `
    + 'an onRead that returns it, or replace the thing.');
}

export const keptOutputMethods: Handlers = { create: respond, update: respond, delete: () => {} };
