/**
 * The limits of a template. They are checked first, because a template far beyond them would hang the simulator.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html
 */
import { toRecord } from '../../shared/json';

/** Documented as "1 MB". aws-cdk-lib and cfn-lint use this number. */
const MAX_TEMPLATE_BYTES = 1_000_000;

const MAX_RESOURCES = 500;

/** The simulator's own limit, which protects its call stack. aws-cdk-lib stops at 200 levels. */
const MAX_DEPTH = 500;

export const TOO_DEEP = `The template is nested more than ${MAX_DEPTH} levels deep. Pass such a value as a string of JSON.`;

/** @param bytes the size of the file that CloudFormation would get, with its white space */
export function findSizeProblem(bytes: number): string | undefined {
  if (bytes <= MAX_TEMPLATE_BYTES) return undefined;
  return (
    `The template has ${bytes} bytes, and CloudFormation allows ${MAX_TEMPLATE_BYTES}. Set the stack's ` +
    'suppressTemplateIndentation, or move resources to another stack.'
  );
}

/** The first sentence about resources is CloudFormation's: https://github.com/serverless/serverless/issues/2387 */
export function findContentProblem(template: unknown): string | undefined {
  const count = Object.keys(toRecord(toRecord(template).Resources)).length;
  if (count <= MAX_RESOURCES) return isTooDeep(template, 0) ? TOO_DEEP : undefined;
  return (
    `Template format error: Number of resources, ${count}, is greater than maximum allowed, ${MAX_RESOURCES}. ` +
    'Move resources to another stack.'
  );
}

function isTooDeep(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth === MAX_DEPTH || Object.values(value).some((member) => isTooDeep(member, depth + 1));
}
