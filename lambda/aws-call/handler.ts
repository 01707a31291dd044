/** Routes each request to the methods for its kind of resource. */
import {
  convertProperties, createAwsCustomResourceMethods, isAwsCustomResource,
} from './aws-custom-resource';
import { prepareUpdate, replacements, type UpdateEvent } from './identity';
import { keptOutputMethods } from './kept-output';
import { createMethods } from './methods';
import type { Deps } from './send';
import { defineHandler, type LambdaHandler } from '../runtime';
import { membersOf } from '../runtime/text/values';

export function createHandler(deps: Deps): LambdaHandler {
  const awsCall = defineHandler(createMethods(deps));
  const keptOutput = defineHandler(keptOutputMethods);
  const awsCustomResource = defineHandler(createAwsCustomResourceMethods(deps));
  return async (event, context) => {
    const { RequestType, ResourceProperties } = membersOf(event);
    if (isAwsCustomResource(ResourceProperties)) return awsCustomResource(event, context);
    if ('keptOutput' in membersOf(ResourceProperties)) return keptOutput(event, context);
    if (RequestType !== 'Update') return replacements.run(undefined, async () => awsCall(event, context));
    // If this throws, the responder fails the request with the error.
    const { properties, oldProperties, replacement } = prepareUpdate(readUpdate(membersOf(event)));
    const prepared = {
      ...membersOf(event), ResourceProperties: properties, OldResourceProperties: oldProperties,
    };
    return replacements.run(replacement, async () => awsCall(prepared, context));
  };
}

function readUpdate(event: Readonly<Record<string, unknown>>): UpdateEvent {
  const old = membersOf(event.OldResourceProperties);
  return {
    stackId: String(event.StackId),
    logicalId: String(event.LogicalResourceId),
    physicalId: String(event.PhysicalResourceId),
    properties: membersOf(event.ResourceProperties),
    oldProperties: isAwsCustomResource(old) ? { ...convertProperties(old) } : old,
  };
}
