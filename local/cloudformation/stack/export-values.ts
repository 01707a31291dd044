/**
 * The values that CloudFormation does not export. The messages begin as those in users' reports.
 *
 * https://github.com/smoketurner/serverless-vpc-plugin/issues/704,
 * https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/685
 */
import { StackOutput, StackState } from './stack-state';
import { isCustomResource } from '../events/stack-event';
import { isCustomStandIn } from '../resources/custom-stand-ins';
import { getCondition } from '../template/conditions';
import { listCalls, listReferences } from '../template/references';

const MAX_EXPORT_LENGTH = 1024;

/** A stack's resources, and the plan that its outputs come from. */
type Exporter = Pick<StackState, 'resources' | 'plan'>;

/** @returns the reason that one of the outputs cannot be exported, or undefined if all can */
export function findInvalidExport(
  exporter: Exporter,
  outputs: ReadonlyMap<string, StackOutput>,
  stacks: readonly StackState[],
): string | undefined {
  for (const [name, { value, exportName }] of outputs) {
    const problem = exportName === undefined ? undefined : checkValue(name, value);
    if (problem !== undefined && !mayDifferOnAws(exporter, name, stacks)) return problem;
  }
  return undefined;
}

function checkValue(name: string, value: string): string | undefined {
  const fix = 'Change the value, or use it only in its own stack.';
  if (value.trim() === '') {
    return `Cannot export output ${name}. Exported values must not be empty or whitespace-only. ${fix}`;
  }
  if (value.length > MAX_EXPORT_LENGTH) {
    return `Cannot export output ${name} with length ${value.length}. Max length of ${MAX_EXPORT_LENGTH} exceeded. ${fix}`;
  }
  return undefined;
}

/** Whether an output's expression names a stand-in or an emulated resource, here or through a nested stack's output. */
function mayDifferOnAws({ plan, resources }: Exporter, outputName: string, stacks: readonly StackState[]): boolean {
  const expression = plan.template.outputs.get(outputName)?.value ?? '';
  const calls = listCalls(expression, (name, path) => getCondition(plan.conditions, name, path), '');

  return calls.flatMap(listReferences).some(({ name, attribute = '' }) => {
    const resource = resources.get(name);
    if (resource === undefined) return false;
    if (isCustomResource(resource.type)) return isCustomStandIn(resource);

    const nested = stacks.find(({ stackId }) => stackId === resource.physicalId);
    return nested === undefined || mayDifferOnAws(nested, attribute.replace(/^Outputs\./, ''), stacks);
  });
}
