/** Routes each request to the methods for its kind of resource. */
import { createAwsCustomResourceMethods, isAwsCustomResource } from './aws-custom-resource';
import { keptOutputMethods } from './kept-output';
import { createMethods } from './methods';
import { plannedUpdate, prepareUpdate } from './update/apply';
import { defineHandler, type LambdaHandler } from '../runtime';
import type { Clock } from '../shared/clock';
import { OWN_IDS } from '../shared/own-ids';
import { toRecord } from '../shared/values';

export function createAwsCallHandler(clock: Clock): LambdaHandler {
  const awsCall = defineHandler({ ...OWN_IDS, ...createMethods(clock) });
  // Its physical IDs have no suffix, because aws-cdk-lib's code deletes them if the migration is rolled back.
  const migration = defineHandler({ ...OWN_IDS, ...createMethods(clock), replaceOn: [] });
  const keptOutput = defineHandler({ ...OWN_IDS, ...keptOutputMethods });
  const awsCustomResource = defineHandler({ ...OWN_IDS, ...createAwsCustomResourceMethods(clock) });
  return async (event, context) => {
    const { RequestType, ResourceProperties } = toRecord(event);
    if (isAwsCustomResource(ResourceProperties)) return awsCustomResource(event, context);
    if ('keptOutput' in toRecord(ResourceProperties)) return keptOutput(event, context);
    if (RequestType !== 'Update') return plannedUpdate.run(undefined, async () => awsCall(event, context));
    // If this throws, the responder fails the request with the error.
    const { event: prepared, planned } = prepareUpdate(toRecord(event));
    const handle = planned.isMigration && planned.replacement === undefined ? migration : awsCall;
    return plannedUpdate.run(planned, async () => handle(prepared, context));
  };
}
