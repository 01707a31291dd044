/**
 * Finds what a value refers to, in the template and in other stacks, before any resource is created.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-attribute-dependson.html
 */
import { parseIntrinsicCall } from './functions/intrinsic';
import { parseGetAtt, parseIf, splitAtFirstDot } from './functions/lookups';
import { listSubReferences, parseSub } from './functions/strings';
import { Scope } from './scope';
import { isList, isObject, toMembers, Value } from './value';

export interface Reference {
  /** A logical ID, a parameter or a pseudo parameter. */
  readonly name: string;
  readonly kind: 'Ref' | 'Fn::GetAtt';
  /** The attribute that an `Fn::GetAtt` reads, unless a function computes its name. */
  readonly attribute?: string;
  readonly path: string;
}

/** A call of an intrinsic function, with its path in the template. */
export interface FunctionCall {
  readonly name: string;
  readonly argument: Value;
  readonly path: string;
}

/** Lists every function call in the value. For `Fn::If`, only the branch that `condition` selects counts. */
export function listCalls(value: Value, condition: Scope['condition'], path: string): readonly FunctionCall[] {
  const below = (member: Value, key: string | number) => listCalls(member, condition, `${path}/${key}`);
  if (isList(value)) return value.flatMap(below);
  if (!isObject(value)) return [];

  const call = parseIntrinsicCall(value, path);
  if (call === undefined) return Object.entries(value).flatMap(([key, member]) => below(member, key));

  const { name, argument } = call;
  const inside = `${path}/${name}`;
  if (name !== 'Fn::If') return [{ name, argument, path: inside }, ...below(argument, name)];

  const [chosenBy, whenTrue, whenFalse] = parseIf(argument, inside);
  return condition(chosenBy, inside) ? below(whenTrue, `${name}/1`) : below(whenFalse, `${name}/2`);
}

/**
 * Lists the names that a call refers to, which are its implicit dependencies.
 *
 * @throws TemplateError if the call is malformed
 */
export function listReferences(call: FunctionCall): readonly Reference[] {
  if (call.name === 'Fn::GetAtt') parseGetAtt(call.argument, call.path);
  if (call.name === 'Fn::Sub') parseSub(call.argument, call.path);
  return listUncheckedReferences(call);
}

/** Like `listReferences`, but lists whatever a malformed call names. */
export function listUncheckedReferences({ name, argument, path }: FunctionCall): readonly Reference[] {
  switch (name) {
    case 'Ref':
      return typeof argument === 'string' ? [{ name: argument, kind: 'Ref', path }] : [];
    case 'Fn::GetAtt': {
      const [logicalId, read] = typeof argument === 'string' ? splitAtFirstDot(argument) : [argument].flat();
      const attribute = typeof read === 'string' ? read : undefined;
      return typeof logicalId === 'string' ? [{ name: logicalId, kind: 'Fn::GetAtt', attribute, path }] : [];
    }
    case 'Fn::Sub': {
      const [template, variables] = [argument].flat();
      if (typeof template !== 'string') return [];
      return listSubReferences([template, toMembers(variables)], path).map((variable): Reference => {
        const [target = '', attribute] = splitAtFirstDot(variable);
        return { name: target, kind: attribute === undefined ? 'Ref' : 'Fn::GetAtt', attribute, path };
      });
    }
    default:
      return [];
  }
}
