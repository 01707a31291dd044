/** SSM parameters that a template reads: real ones, else stand-ins that are told. */
import { makePlan, Plan, PlanSource } from './plan';
import { StackState } from './stack-state';
import { StackIdentity } from './template-scope';
import { toValueObject, Value, ValueObject } from '../template/value';

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/dynamic-references-ssm.html */
const REFERENCE = /\{\{resolve:ssm:([\w./-]+(?::\d+)?)\}\}/g;
const STAND_IN = 'stand-in-for-';
const MADE_UP = /stand-in-for-([\w./-]+)/g;

export interface SsmSource {
  /** By name. */
  readonly stacks: ReadonlyMap<string, StackState>;
  /** Asks the emulator. @param name with or without a version @returns undefined if it has none */
  readonly ssmParameter?: (name: string, region: string) => Promise<string | undefined>;
}

/** The plan, with the values that the parameters have now. */
export async function planNow(stack: StackIdentity, source: PlanSource, ssm: SsmSource, before?: Plan): Promise<Plan> {
  const plan = makePlan(stack, source, before);
  const { values } = await valuesIn(Object.fromEntries(plan.parameters), stack, ssm);
  return values.size === 0 ? plan : makePlan(stack, { ...source, ssm: values }, before);
}

/** @param properties evaluated @returns them with values in the place of dynamic references */
export async function withSsm(properties: ValueObject, stack: StackIdentity, ssm: SsmSource): Promise<ValueObject> {
  const { text, values } = await valuesIn(properties, stack, ssm);
  const valueOf = (name: string): string => values.get(name) ?? STAND_IN + name;
  const resolved = text.replace(REFERENCE, (_, name: string) => JSON.stringify(valueOf(name)).slice(1, -1));
  return resolved === text ? properties : toValueObject(JSON.parse(resolved));
}

/** @returns what is to be said of stand-ins among the properties' values; undefined = there are none */
export function madeUpIn(properties: ValueObject): string | undefined {
  const names = new Set([...JSON.stringify(properties).matchAll(MADE_UP)].map(([, name]) => name));
  if (names.size === 0) return undefined;
  return `stand-ins for SSM parameters that neither a stack nor an emulator has: [${[...names].join(', ')}]`;
}

async function valuesIn(value: Value, { region }: StackIdentity, { stacks, ssmParameter }: SsmSource) {
  const text = JSON.stringify(value);
  const names = new Set([...text.matchAll(REFERENCE)].map(([, name = '']) => name));
  const neighbours = [...stacks.values()].filter((stack) => stack.region === region);
  const things = neighbours.flatMap(({ resources }) => [...resources.values()]);
  const values = new Map<string, string>();
  for (const name of names) {
    const declared = things.find(({ type, physicalId: id }) => id === name && type === 'AWS::SSM::Parameter');
    const found = (await ssmParameter?.(name, region)) ?? declared?.properties.Value;
    if (found !== undefined) values.set(name, String(found));
  }
  return { text, values };
}
