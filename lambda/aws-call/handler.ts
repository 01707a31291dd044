/** Routes each request to the methods for its kind of resource. */
import { createAwsCustomResourceMethods, isAwsCustomResource } from './aws-custom-resource';
import { keptOutputMethods } from './kept-output';
import { createMethods } from './methods';
import type { Deps } from './send';
import { plannedUpdate, prepareUpdate } from './update/apply';
import { createDeployTaskHandler } from '../deploy-task/handler';
import { isDeployTask } from '../deploy-task/properties';
import { defineHandler, type LambdaHandler } from '../runtime';
import { OWN_IDS } from '../shared/own-ids';
import { toRecord } from '../shared/values';

export function createHandler(deps: Deps): LambdaHandler {
  const awsCall = defineHandler({ ...OWN_IDS, ...createMethods(deps) });
  // Its physical IDs have no suffix, because aws-cdk-lib's code deletes them if the migration is rolled back.
  const migration = defineHandler({ ...OWN_IDS, ...createMethods(deps), replaceOn: [] });
  const keptOutput = defineHandler({ ...OWN_IDS, ...keptOutputMethods });
  const awsCustomResource = defineHandler({ ...OWN_IDS, ...createAwsCustomResourceMethods(deps) });
  const deployTask = createDeployTaskHandler(deps);
  return async (event, context) => {
    const { RequestType, ResourceProperties } = toRecord(event);
    // A poll has CloudFormation's request inside it.
    const { Request: request = event } = toRecord(event);
    if (isDeployTask(toRecord(request).ResourceProperties)) return deployTask(event, context);
    if (isAwsCustomResource(ResourceProperties)) return awsCustomResource(event, context);
    if ('keptOutput' in toRecord(ResourceProperties)) return keptOutput(event, context);
    if (RequestType !== 'Update') return plannedUpdate.run(undefined, async () => awsCall(event, context));
    // If this throws, the responder fails the request with the error.
    const { event: prepared, planned } = prepareUpdate(toRecord(event));
    const handle = planned.isMigration && planned.replacement === undefined ? migration : awsCall;
    return plannedUpdate.run(planned, async () => handle(prepared, context));
  };
}
