/** The resource type of a handler in this process, if neither an option nor its contract names one. */
import { OTHER_TYPE_FIX } from '../../lambda/shared/phrases';
import { Outcome } from '../cloudformation/resources/resource-provider';

export const DEFAULT_RESOURCE_TYPE = 'Custom::Resource';

const FIX = "Pass the handler's type in the option resourceType. A wrapper, such as middy, hides its contract.";

/** Replaces the runtime's advice for a request of another type, which applies only to a deployed stack. */
export function adviseResourceType(outcome: Outcome, resourceType: string): Outcome {
  if (outcome.ok || resourceType !== DEFAULT_RESOURCE_TYPE) return outcome;
  return { ...outcome, reason: outcome.reason.replace(OTHER_TYPE_FIX, FIX) };
}
