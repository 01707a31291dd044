/** Routes each request to the handler of its construct. */
import { createAwsCallHandler } from '../aws-call/handler';
import { createDeployTaskHandler } from '../deploy-task/handler';
import { isDeployTask } from '../deploy-task/properties';
import type { LambdaHandler } from '../runtime';
import type { Clock } from '../shared/clock';
import { parseRequest } from '../shared/protocol/request';

export function createHandler(clock: Clock): LambdaHandler {
  const [awsCall, deployTask] = [createAwsCallHandler(clock), createDeployTaskHandler(clock)];
  return async (event, context) =>
    (isDeployTask(parseRequest(event).ResourceProperties) ? deployTask : awsCall)(event, context);
}
