/**
 * A template that is ready to deploy: its parameters and conditions are resolved, its references are checked, and its
 * resources are sorted.
 *
 * Anything that CloudFormation would reject before it changes the stack is rejected here.
 */
import { AssemblyFolder } from '../assembly/cloud-assembly';
import { getCondition, evaluateConditions } from '../template/conditions';
import { sortByDependencies, Dependencies } from '../template/dependency-graph';
import { evaluate, SUPPORTED_FUNCTIONS, unsupported } from '../template/evaluate';
import { parseIntrinsicCall } from '../template/functions/intrinsic';
import { ParameterValues, resolveParameters } from '../template/parameters';
import { evaluatePolicies, Policies } from '../template/policies';
import { listCalls, FunctionCall, Reference, listReferences } from '../template/references';
import { Scope } from '../template/scope';
import { OutputDefinition, parseTemplate, ResourceDefinition, Template } from '../template/template';
import { PSEUDO_PARAMETERS, StackIdentity, createTemplateScope, unresolved } from '../template/template-scope';
import { isList, isObject, isSameValue, TemplateError, Value } from '../template/value';

/** A resource's definition, together with what the rest of the template implies for it. */
export interface PlannedResource extends Omit<ResourceDefinition, 'dependsOn' | keyof Policies>, Policies {
  /** The logical IDs of its dependencies, including those that its properties refer to. */
  readonly dependsOn: ReadonlySet<string>;
  /** Names of the attributes that other resources and outputs read. */
  readonly attributesRead: readonly string[];
  /** The assembly folder of the template, which contains the code of functions. */
  readonly folder: AssemblyFolder;
}

export interface Plan {
  readonly template: Template;
  /** The parameter values that were given in this or an earlier deployment. */
  readonly givenParameters: Readonly<Record<string, string>>;
  readonly parameters: ParameterValues;
  readonly conditions: ReadonlyMap<string, boolean>;
  /** The resources whose condition is true. */
  readonly resources: ReadonlyMap<string, PlannedResource>;
  readonly outputs: readonly OutputDefinition[];
  readonly dependencies: Dependencies;
  /** The names of the exports that the template imports. */
  readonly imports: ReadonlySet<string>;
  /** Logical IDs, each after its dependencies. */
  readonly order: readonly string[];
}

/** The input of a plan. */
export interface PlanSource {
  /** The template, as parsed JSON. */
  readonly template: unknown;
  readonly folder: AssemblyFolder;
  /** Parameter values by name. An omitted parameter keeps its previous value, or else takes its default. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** Values of SSM parameters, by name. */
  readonly ssm?: ReadonlyMap<string, string>;
}

/**
 * @param before the plan that this one updates
 * @throws TemplateError if CloudFormation would reject the template
 */
export function createPlan(stack: StackIdentity, source: PlanSource, before?: Plan): Plan {
  const { template: json, folder, parameters: given = {}, ssm } = source;
  const template = parseTemplate(moveToAccount(json, stack));
  checkFunctions(template.source, '');

  const kept = Object.entries(before?.givenParameters ?? {}).filter(([name]) => template.parameters.has(name));
  const givenParameters = { ...Object.fromEntries(kept), ...given };
  const parameters = resolveParameters(template.parameters, givenParameters, ssm);

  const known = createTemplateScope(template, parameters, stack);
  const conditions = evaluateConditions(template.conditions, known);
  const scope: Scope = { ...known, condition: (name, path) => getCondition(conditions, name, path) };
  const isTrue = (condition: string | undefined, path: string): boolean =>
    condition === undefined || scope.condition(condition, path);
  const definitions = new Map(
    [...template.resources].filter(([id, { condition }]) => isTrue(condition, `/Resources/${id}`)),
  );
  const outputs = [...template.outputs.values()].filter(({ name, condition }) => isTrue(condition, `/Outputs/${name}`));

  const names: Names = { template, resources: definitions };
  const findCalls = (value: Value, path: string): readonly FunctionCall[] => listCalls(value, scope.condition, path);
  const inOutputs = outputs.flatMap(({ name, value }) => findCalls(value, `/Outputs/${name}/Value`));
  checkReferences(inOutputs.flatMap(listReferences), names, 'Outputs');

  const inResources = new Map(
    [...definitions].map(([id, { properties }]) => [id, findCalls(properties, `/Resources/${id}/Properties`)]),
  );
  const calls = [...inOutputs, ...[...inResources.values()].flat()];
  const references = calls.flatMap(listReferences);

  const resources = new Map(
    [...definitions].map(([id, definition]): [string, PlannedResource] => [
      id,
      {
        ...definition,
        ...evaluatePolicies(definition, scope),
        folder,
        dependsOn: listDependencies(definition, inResources.get(id)?.flatMap(listReferences) ?? [], names),
        attributesRead: [...new Set(references.flatMap(({ name, attribute = [] }) => (name === id ? attribute : [])))],
      },
    ]),
  );
  const dependencies = new Map([...resources].map(([id, { dependsOn }]) => [id, dependsOn]));

  // The name of an import cannot depend on a resource, so it can be evaluated now.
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
    order: sortByDependencies(dependencies),
  };
}

type Names = Pick<Plan, 'template'> & Pick<Template, 'resources'>;

function listDependencies(
  { logicalId, dependsOn }: ResourceDefinition,
  implicit: readonly Reference[],
  names: Names,
): ReadonlySet<string> {
  checkReferences(implicit, names, 'Resources');
  const undefinedOnes = dependsOn.filter((id) => !names.template.resources.has(id));
  if (undefinedOnes.length > 0) unresolved(undefinedOnes.join(', '), `/Resources/${logicalId}/DependsOn`);
  // A resource whose condition is false is not a dependency.
  return new Set([...dependsOn, ...implicit.map(({ name }) => name)].filter((id) => names.resources.has(id)));
}

function checkReferences(
  references: readonly Reference[],
  { template, resources }: Names,
  block: 'Resources' | 'Outputs',
): void {
  for (const { name, kind, path } of references) {
    if (resources.has(name)) continue;
    if (kind === 'Fn::GetAtt') {
      throw new TemplateError(path, `Template error: instance of Fn::GetAtt references undefined resource ${name}`);
    }
    if (!template.parameters.has(name) && !PSEUDO_PARAMETERS.has(name)) unresolved(name, path, block);
  }
}

/** Rejects functions that this simulator does not support, even in a branch that is not taken. */
function checkFunctions(value: Value, path: string): void {
  if (isList(value)) return value.forEach((member, index) => checkFunctions(member, `${path}/${index}`));
  if (!isObject(value)) return;
  const name = path === '' ? undefined : parseIntrinsicCall(value, path)?.name;
  if (name !== undefined && !SUPPORTED_FUNCTIONS.includes(name)) unsupported(name, path);
  for (const [key, member] of Object.entries(value)) {
    // Rules and Metadata are not evaluated, and have their own functions.
    if (path !== '' || !['Rules', 'Metadata', 'Parameters'].includes(key)) checkFunctions(member, `${path}/${key}`);
  }
}

/**
 * Whether the update has nothing to do.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks.html
 */
export function isSamePlan(a: Plan, b: Plan): boolean {
  const parameters = (plan: Plan): Parameters<typeof isSameValue>[0] => Object.fromEntries(plan.parameters);
  return isSameValue(a.template.source, b.template.source) && isSameValue(parameters(a), parameters(b));
}

/**
 * Checks that an update changes no resource's type. The message is quoted from the second link.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html
 * https://github.com/aws-quickstart/quickstart-amazon-eks/issues/361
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
        `The new template modifies resource type of the following resources: [${changed.join(', ')}]. ` +
        `Keep the deployed type: ${changed.map((id) => `${id} is ${held.get(id)?.type}`).join(', ')}.`,
    );
  }
}

/**
 * The CDK writes the account of a stack's `env` into its ARNs. If the stack is deployed to another account, such as the
 * emulator's, those would name nothing. Only the colons mark an ARN, because `Fn::Join` has split off its start.
 */
function moveToAccount(template: unknown, { accountId, appAccountId = accountId }: StackIdentity): unknown {
  if (appAccountId === accountId) return template;
  return JSON.parse(JSON.stringify(template).replaceAll(`:${appAccountId}:`, `:${accountId}:`));
}
