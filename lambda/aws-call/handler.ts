/** Chooses the methods for each kind of resource that an `AwsCall`'s function serves. */
import { Adoptions } from './adoptions';
import { createAwsCustomResourceMethods, isAwsCustomResource } from './aws-custom-resource';
import { keptOutputMethods } from './kept-output';
import { createMethods } from './methods';
import type { LambdaHandler } from '../runtime';
import { Plan } from './update/apply';
import { RejectedCalls } from './update/rejected-calls';
import { defineReadyMade } from '../runtime/ready-made';
import type { Clock } from '../shared/clock';

export function createAwsCallHandler(clock: Clock): LambdaHandler {
  const environment = { clock, adoptions: new Adoptions(), rejectedCalls: new RejectedCalls() };
  return defineReadyMade((request) => {
    if (isAwsCustomResource(request.properties)) return createAwsCustomResourceMethods(clock);
    if ('keptOutput' in request.properties) return keptOutputMethods;
    return createMethods(new Plan(request), environment);
  });
}
