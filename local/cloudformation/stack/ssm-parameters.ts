/** Resolves the SSM parameters that a template reads. A missing one becomes a stand-in, which an event reports. */
import { createPlan, Plan, PlanSource } from './plan';
import { StackState } from './stack-state';
import { StackIdentity } from '../template/template-scope';
import { toValueObject, Value, ValueObject } from '../template/value';

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/dynamic-references-ssm.html */
const REFERENCE = /\{\{resolve:ssm:([\w./-]+(?::\d+)?)\}\}/g;
const STAND_IN = 'stand-in-for-';
/** The physical IDs of helpers and jobs that have not run begin with the same words. */
const STAND_IN_VALUE = /stand-in-for-(?!helper:|job:)([\w./-]+)/g;

export interface SsmSource {
  /** Every stack, by name. */
  readonly stacks: ReadonlyMap<string, StackState>;
  /**
   * Reads a parameter from the emulator.
   *
   * @param name the parameter's name, with or without a version
   * @returns undefined if the emulator has no such parameter
   */
  readonly ssmParameter?: (name: string, region: string) => Promise<string | undefined>;
}

/** Creates a plan with the current values of its SSM parameters. */
export async function createPlanWithSsm(
  stack: StackIdentity,
  source: PlanSource,
  ssm: SsmSource,
  before?: Plan,
): Promise<Plan> {
  const plan = createPlan(stack, source, before);
  const { values } = await readSsmValues(Object.fromEntries(plan.parameters), stack, ssm);
  return values.size === 0 ? plan : createPlan(stack, { ...source, ssm: values }, before);
}

/** Replaces the dynamic references in evaluated properties with their values. */
export async function resolveSsmReferences(
  properties: ValueObject,
  stack: StackIdentity,
  ssm: SsmSource,
): Promise<ValueObject> {
  const { json, values } = await readSsmValues(properties, stack, ssm);
  const lookUp = (name: string): string => values.get(name) ?? STAND_IN + name;
  const resolved = json.replace(REFERENCE, (_, name: string) => JSON.stringify(lookUp(name)).slice(1, -1));
  return resolved === json ? properties : toValueObject(JSON.parse(resolved));
}

/** @returns a message about the stand-ins among the properties, or undefined if there are none */
export function describeSsmStandIns(properties: ValueObject): string | undefined {
  const names = new Set([...JSON.stringify(properties).matchAll(STAND_IN_VALUE)].map(([, name]) => name));
  if (names.size === 0) return undefined;
  const missing = [...names].join(', ');
  return `Neither a stack nor an emulator has the SSM parameters [${missing}], so their values are stand-ins.`;
}

async function readSsmValues(value: Value, { region }: StackIdentity, { stacks, ssmParameter }: SsmSource) {
  const json = JSON.stringify(value);
  const names = new Set([...json.matchAll(REFERENCE)].map(([, name = '']) => name));
  const neighbors = [...stacks.values()].filter((stack) => stack.region === region);
  const things = neighbors.flatMap(({ resources }) => [...resources.values()]);

  const values = new Map<string, string>();
  for (const name of names) {
    const declared = things.find(({ type, physicalId: id }) => id === name && type === 'AWS::SSM::Parameter');
    const found = (await ssmParameter?.(name, region)) ?? declared?.properties.Value;
    if (found !== undefined) values.set(name, String(found));
  }
  return { json, values };
}
