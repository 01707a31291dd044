/** The functions that return a string: `Fn::Join`, `Fn::Sub`, `Fn::Base64` and `Fn::ToJsonString`. */
import { parseArguments, Call, Intrinsic, evaluateList, evaluateString } from './intrinsic';
import { stringifyScalar, stringify } from '../stringify';
import { isList, isObject, isScalar, NO_VALUE, TemplateError, Value, ValueObject } from '../value';

const join: Intrinsic = (argument, call) => {
  const message =
    'Template error: every Fn::Join object requires two parameters, ' +
    '(1) a string delimiter and (2) a list of strings to be joined or a function that returns a list of strings (such as Fn::GetAZs) to be joined.';
  const [delimiter, list] = parseArguments(argument, call, { message, lengths: [2] });
  if (typeof delimiter !== 'string') throw new TemplateError(call.path, message);

  return evaluateList(list, call, { message, at: '/1' })
    .map((member) => {
      if (!isScalar(member)) throw new TemplateError(call.path, message);
      return stringifyScalar(member);
    })
    .join(delimiter);
};

/** Matches `${Name}`, `${Thing.Attribute}` and `${!Literal}`. Any other dollar sign is literal. */
const SUB_VARIABLE = /\$\{(!?)([^{}]*)\}/g;

const sub: Intrinsic = (argument, call) => {
  const { template, variables } = parseSub(argument, call.path);
  return template.replace(SUB_VARIABLE, (_, bang: string, name: string) =>
    bang === '!' ? `\${${name}}` : resolveSubVariable(name.trim(), variables, call),
  );
};

function resolveSubVariable(name: string, variables: ValueObject, call: Call): string {
  const own = Object.hasOwn(variables, name) ? variables[name] : undefined;
  if (own !== undefined) {
    return evaluateString(own, call, {
      message: `Template error: the value of variable ${name} in Fn::Sub must be a string`,
      at: `/1/${name}`,
    });
  }

  const dot = name.indexOf('.');
  const value =
    dot < 0
      ? call.scope.ref(name, call.path)
      : call.scope.attribute(name.slice(0, dot), name.slice(dot + 1), call.path);
  if (value === NO_VALUE || !isScalar(value)) {
    throw new TemplateError(
      call.path,
      `Template error: variable ${name} in Fn::Sub expression does not resolve to a string`,
    );
  }
  return stringifyScalar(value);
}

/** Accepts both `"string"` and `["string", { variables }]`. */
export function parseSub(argument: Value, path: string): { template: string; variables: ValueObject } {
  if (typeof argument === 'string') return { template: argument, variables: {} };

  const [template, variables] = isList(argument) && argument.length === 2 ? argument : [];
  if (typeof template !== 'string' || variables === undefined || !isObject(variables)) {
    throw new TemplateError(
      path,
      "Template error: One or more Fn::Sub intrinsic functions don't specify expected arguments. " +
        'Specify a string as first argument, and an optional second argument to specify a mapping of values to replace in the string',
    );
  }
  return { template, variables };
}

/** Lists the names that an `Fn::Sub` string refers to, except literals and its own variables. */
export function listSubReferences(argument: Value, path: string): readonly string[] {
  const { template, variables } = parseSub(argument, path);
  return [...template.matchAll(SUB_VARIABLE)]
    .filter(([, bang]) => bang !== '!')
    .map(([, , name = '']) => name.trim())
    .filter((name) => !Object.hasOwn(variables, name));
}

const base64: Intrinsic = (argument, call) =>
  Buffer.from(
    evaluateString(argument, call, {
      message: 'Template error: every Fn::Base64 object must have a String-typed value.',
    }),
    'utf8',
  ).toString('base64');

const toJsonString: Intrinsic = (argument, call) => {
  const value = call.evaluate(argument);
  if (value === NO_VALUE || isScalar(value)) {
    throw new TemplateError(call.path, 'Template error: Fn::ToJsonString requires an object or a list');
  }
  return JSON.stringify(stringify(value));
};

export const stringFunctions: readonly [string, Intrinsic][] = [
  ['Fn::Join', join],
  ['Fn::Sub', sub],
  ['Fn::Base64', base64],
  ['Fn::ToJsonString', toJsonString],
];
