/**
 * The rules for queries that only prevent a deletion: whether another resource holds a thing, or the stack retains it.
 * Roles and networks that were set up for an earlier version may not allow them.
 *
 * | the query                                            | the Delete                                      |
 * |------------------------------------------------------|-------------------------------------------------|
 * | is throttled or fails on the server, despite retries | fails, and deletes nothing                      |
 * | is denied, or can never succeed for another reason   | proceeds within 10 seconds, and logs the fix    |
 */
import { isThrottled } from './aws/errors';
import { isAuthorizationError, readStatus } from './denied';
import { TemplateIsNotJson, type StackQuery } from './stack-phase';

/** Enough for four attempts. The permission is as old as the deployment that ends with this Delete, or older. */
const DENIAL_MS = 10_000;

/** Shortens the retries of a denial, for all queries together. */
export const limitDenials = (query: StackQuery): StackQuery => ({ ...query, deniedUntil: query.now() + DENIAL_MS });

/** Whether a query may succeed later, given that an earlier one has reached CloudFormation. */
export function isTemporary(error: unknown): boolean {
  const isRejected = readStatus(error) >= 400 && readStatus(error) < 500;
  return isThrottled(error) || !(isRejected || error instanceof TemplateIsNotJson);
}

/** @param actions the IAM actions of the queries */
export function describeFix(error: unknown, actions: string): string {
  if (isAuthorizationError(error)) return `Allow the function to call ${actions} on this stack.`;
  if (error instanceof TemplateIsNotJson) {
    return 'Deploy the template as JSON. The CDK sends YAML with the legacy synthesizer, and in cdk import and cdk orphan.';
  }
  const hasResponded = !Number.isNaN(readStatus(error));
  return hasResponded
    ? 'CloudFormation has responded with an error.'
    : 'Give the function a route to CloudFormation, such as a NAT gateway or a VPC endpoint.';
}
