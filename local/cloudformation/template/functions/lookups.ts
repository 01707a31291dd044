/** The lookup functions: `Ref`, `Fn::GetAtt`, `Fn::FindInMap`, `Fn::ImportValue`, `Fn::GetStackOutput` and `Fn::If`. */
import { parseArguments, Intrinsic, evaluateString } from './intrinsic';
import { isList, isObject, toMembers, NO_VALUE, TemplateError, Value } from '../value';

const ref: Intrinsic = (argument, call) => {
  if (typeof argument !== 'string') {
    throw new TemplateError(call.path, 'Template format error: Every Ref must be a string');
  }
  return call.scope.ref(argument, call.path);
};

const getAtt: Intrinsic = (argument, call) => {
  const { logicalId, attribute } = parseGetAtt(argument, call.path);
  const name =
    typeof attribute === 'string' ? attribute : evaluateString(attribute, call, { message: GET_ATT_MESSAGE, at: '/1' });
  return call.scope.attribute(logicalId, name, call.path);
};

const GET_ATT_MESSAGE =
  'Template error: every Fn::GetAtt object requires two non-empty parameters, the resource name and the resource attribute';

export const splitAtFirstDot = (name: string): readonly string[] => name.split(/\.(.*)/s, 2);

/** Accepts both `["Thing", "Arn"]` and `"Thing.Arn"`. The attribute's name may contain dots. */
export function parseGetAtt(argument: Value, path: string): { logicalId: string; attribute: Value } {
  const parts = typeof argument === 'string' ? splitAtFirstDot(argument) : argument;
  const [logicalId, attribute = ''] = isList(parts) && parts.length === 2 ? parts : [];
  if (typeof logicalId === 'string' && logicalId !== '' && attribute !== '') return { logicalId, attribute };
  throw new TemplateError(path, GET_ATT_MESSAGE);
}

const findInMap: Intrinsic = (argument, call) => {
  const message =
    'Template error: every Fn::FindInMap object requires three parameters, the map name, map key and the attribute for return value';
  const list = parseArguments(argument, call, { message, lengths: [3, 4] });
  const key = (index: number): string => evaluateString(list[index], call, { message, at: `/${index}` });
  const [map, top, second] = [key(0), key(1), key(2)];

  // The language extension has a fourth argument.
  const { DefaultValue: given } = toMembers(list[3]);
  const fallback = () => (given === undefined ? NO_VALUE : call.evaluate(given, '/3/DefaultValue'));
  const found = call.scope.mapping(map, top, second) ?? fallback();
  if (found !== NO_VALUE) return found;
  throw new TemplateError(call.path, `Template error: Unable to get mapping for ${map}::${top}::${second}`);
};

const importValue: Intrinsic = (argument, call) => {
  const name = evaluateString(argument, call, {
    message: 'Template error: the attribute in Fn::ImportValue must be a string or a function that returns a string',
  });
  return call.scope.importedValue(name, call.path);
};

const getStackOutput: Intrinsic = (argument, call) => {
  const message =
    'Template error: every Fn::GetStackOutput object requires StackName and OutputName, each a string or a function that returns a string';
  if (!isObject(argument)) throw new TemplateError(call.path, message);
  const readString = (key: string): string => evaluateString(argument[key], call, { message, at: `/${key}` });
  const [stackName, outputName] = [readString('StackName'), readString('OutputName')];
  const region = argument.Region === undefined ? call.scope.region : readString('Region');
  return call.scope.stackOutput({ stackName, outputName, region }, call.path);
};

const ifElse: Intrinsic = (argument, call) => {
  const [condition, whenTrue, whenFalse] = parseIf(argument, call.path);
  return call.scope.condition(condition, call.path) ? call.evaluate(whenTrue, '/1') : call.evaluate(whenFalse, '/2');
};

export function parseIf(argument: Value, path: string): [condition: string, whenTrue: Value, whenFalse: Value] {
  const [condition, whenTrue, whenFalse] = isList(argument) && argument.length === 3 ? argument : [];
  if (typeof condition !== 'string' || whenTrue === undefined || whenFalse === undefined) {
    throw new TemplateError(path, 'Template error: Fn::If requires a list argument with three elements');
  }
  return [condition, whenTrue, whenFalse];
}

export const lookupFunctions: readonly [string, Intrinsic][] = [
  ['Ref', ref],
  ['Fn::GetAtt', getAtt],
  ['Fn::FindInMap', findInMap],
  ['Fn::ImportValue', importValue],
  ['Fn::GetStackOutput', getStackOutput],
  ['Fn::If', ifElse],
];
