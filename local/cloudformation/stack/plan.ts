/**
 * A template made ready for an operation: parameters and conditions resolved, references checked, order known.
 *
 * Everything that CloudFormation would refuse before it touches the stack is refused here.
 */
import { creationOrder, Dependencies } from './dependency-graph';
import { PSEUDO_PARAMETERS, StackIdentity, templateScope, unresolved } from './template-scope';
import { AssemblyFolder } from '../assembly/cloud-assembly';
import { conditionOf, evaluateConditions } from '../template/conditions';
import { evaluate, SUPPORTED_FUNCTIONS, unsupported } from '../template/evaluate';
import { intrinsicCall } from '../template/functions/intrinsic';
import { ParameterValues, resolveParameters } from '../template/parameters';
import { callsIn, FunctionCall, Reference, referencesOf } from '../template/references';
import { Scope } from '../template/scope';
import { OutputDefinition, parseTemplate, ResourceDefinition, Template } from '../template/template';
import { isList, isObject, sameValue, TemplateError, Value } from '../template/value';

/** A resource as the template wants it, with what the rest of the template makes of it. */
export interface PlannedResource extends Omit<ResourceDefinition, 'dependsOn'> {
  /** Logical ids, those among them that its properties refer to. */
  readonly dependsOn: ReadonlySet<string>;
  /** Names of the attributes that other resources and outputs read. */
  readonly attributesRead: readonly string[];
  /** Where the template came from: code of functions is found there. */
  readonly folder: AssemblyFolder;
}

export interface Plan {
  readonly template: Template;
  /** Values that were given for parameters, in this deployment or before. */
  readonly givenParameters: Readonly<Record<string, string>>;
  readonly parameters: ParameterValues;
  readonly conditions: ReadonlyMap<string, boolean>;
  /** Resources whose condition holds. */
  readonly resources: ReadonlyMap<string, PlannedResource>;
  readonly outputs: readonly OutputDefinition[];
  readonly dependencies: Dependencies;
  /** Names of other stacks' exports. */
  readonly imports: ReadonlySet<string>;
  /** Logical ids, each after its dependencies. */
  readonly order: readonly string[];
}

/** What a plan is made of. */
export interface PlanSource {
  /** As JSON. */
  readonly template: unknown;
  readonly folder: AssemblyFolder;
  /** Values by name; what is left out keeps the value of the plan before, else takes its default. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** Values of SSM parameters, by name. */
  readonly ssm?: ReadonlyMap<string, string>;
}

/**
 * @param before the plan that this one updates
 * @throws TemplateError for what CloudFormation would refuse
 */
export function makePlan(stack: StackIdentity, source: PlanSource, before?: Plan): Plan {
  const { template: json, folder, parameters: given = {}, ssm } = source;
  const template = parseTemplate(json);
  checkFunctions(template.source, '');
  const kept = Object.entries(before?.givenParameters ?? {}).filter(([name]) => template.parameters.has(name));
  const givenParameters = { ...Object.fromEntries(kept), ...given };
  const parameters = resolveParameters(template.parameters, givenParameters, ssm);

  const known = templateScope(template, parameters, stack);
  const conditions = evaluateConditions(template.conditions, known);
  const scope: Scope = { ...known, condition: (name, path) => conditionOf(conditions, name, path) };
  const holds = (condition: string | undefined, path: string): boolean =>
    condition === undefined || scope.condition(condition, path);
  const definitions = new Map(
    [...template.resources].filter(([id, { condition }]) => holds(condition, `/Resources/${id}`)),
  );
  const outputs = [...template.outputs.values()].filter(({ name, condition }) => holds(condition, `/Outputs/${name}`));

  const names: Names = { template, resources: definitions };
  const asks = (value: Value, path: string): readonly FunctionCall[] => callsIn(value, scope.condition, path);
  const inOutputs = outputs.flatMap(({ name, value }) => asks(value, `/Outputs/${name}/Value`));
  checkReferences(inOutputs.flatMap(referencesOf), names, 'Outputs');
  const inResources = new Map(
    [...definitions].map(([id, { properties }]) => [id, asks(properties, `/Resources/${id}/Properties`)]),
  );
  const calls = [...inOutputs, ...[...inResources.values()].flat()];
  const asked = calls.flatMap(referencesOf);
  const resources = new Map(
    [...definitions].map(([id, definition]): [string, PlannedResource] => [
      id,
      {
        ...definition,
        folder,
        dependsOn: dependenciesOf(definition, inResources.get(id)?.flatMap(referencesOf) ?? [], names),
        attributesRead: [...new Set(asked.flatMap(({ name, attribute = [] }) => (name === id ? attribute : [])))],
      },
    ]),
  );
  const dependencies = new Map([...resources].map(([id, { dependsOn }]) => [id, dependsOn]));
  // They cannot depend on resources.
  const imports = new Set(
    calls
      .filter(({ name }) => name === 'Fn::ImportValue')
      .map(({ argument, path }) => evaluate(argument, scope, path))
      .filter((name) => typeof name === 'string'),
  );
  return {
    template,
    givenParameters,
    parameters,
    conditions,
    resources,
    outputs,
    dependencies,
    imports,
    order: creationOrder(dependencies),
  };
}

type Names = Pick<Plan, 'template'> & Pick<Template, 'resources'>;

function dependenciesOf(
  { logicalId, dependsOn }: ResourceDefinition,
  implicit: readonly Reference[],
  names: Names,
): ReadonlySet<string> {
  checkReferences(implicit, names, 'Resources');
  const undefinedOnes = dependsOn.filter((id) => !names.template.resources.has(id));
  if (undefinedOnes.length > 0) unresolved(undefinedOnes.join(', '), `/Resources/${logicalId}/DependsOn`);
  // What a condition left out is nothing to wait for.
  return new Set([...dependsOn, ...implicit.map(({ name }) => name)].filter((id) => names.resources.has(id)));
}

function checkReferences(
  asked: readonly Reference[],
  { template, resources }: Names,
  block: 'Resources' | 'Outputs',
): void {
  for (const { name, kind, path } of asked) {
    if (resources.has(name)) continue;
    if (kind === 'Fn::GetAtt')
      throw new TemplateError(path, `Template error: instance of Fn::GetAtt references undefined resource ${name}`);
    if (!template.parameters.has(name) && !PSEUDO_PARAMETERS.has(name)) unresolved(name, path, block);
  }
}

/** Refuses functions that this engine does not evaluate, even where a condition would hide them. */
function checkFunctions(value: Value, path: string): void {
  if (isList(value)) return value.forEach((member, index) => checkFunctions(member, `${path}/${index}`));
  if (!isObject(value)) return;
  const name = path === '' ? undefined : intrinsicCall(value, path)?.name;
  if (name !== undefined && !SUPPORTED_FUNCTIONS.includes(name)) unsupported(name, path);
  for (const [key, member] of Object.entries(value)) {
    // Rules and Metadata are not evaluated, and hold functions of their own.
    if (path !== '' || !['Rules', 'Metadata', 'Parameters'].includes(key)) checkFunctions(member, `${path}/${key}`);
  }
}

/**
 * Whether the update has nothing to do.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks.html
 */
export function isSamePlan(a: Plan, b: Plan): boolean {
  const parameters = (plan: Plan): Parameters<typeof sameValue>[0] => Object.fromEntries(plan.parameters);
  return sameValue(a.template.source, b.template.source) && sameValue(parameters(a), parameters(b));
}

/**
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html (the type cannot change in
 * an update); the words are those of https://github.com/aws-quickstart/quickstart-amazon-eks/issues/361
 *
 * @param held the stack's resources
 * @throws if a resource changes its type
 */
export function checkChangedTypes(held: Plan['resources'], plan: Plan): void {
  const changed = [...plan.resources.values()]
    .filter(({ logicalId, type }) => (held.get(logicalId)?.type ?? type) !== type)
    .map(({ logicalId }) => logicalId);
  if (changed.length > 0) {
    throw new Error(
      'Update of resource type is not permitted. ' +
        `The new template modifies resource type of the following resources: [${changed.join(', ')}]`,
    );
  }
}
