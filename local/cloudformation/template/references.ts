/**
 * What a value asks of the template and of other stacks: known before anything is created.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-attribute-dependson.html
 */
import { intrinsicCall } from './functions/intrinsic';
import { getAttTarget, ifArguments, splitAtFirstDot } from './functions/lookups';
import { subReferences } from './functions/texts';
import { Scope } from './scope';
import { isList, isObject, Value } from './value';

export interface Reference {
  /** Logical id, parameter or pseudo parameter. */
  readonly name: string;
  readonly kind: 'Ref' | 'Fn::GetAtt';
  /** The attribute that a `Fn::GetAtt` names, unless it is a function itself. */
  readonly attribute?: string;
  readonly path: string;
}

/** An intrinsic function where it stands in the template. */
export interface FunctionCall {
  readonly name: string;
  readonly argument: Value;
  readonly path: string;
}

/** Every function in the value. Of an `Fn::If` only the taken branch counts: `condition` knows which. */
export function callsIn(value: Value, condition: Scope['condition'], path: string): readonly FunctionCall[] {
  const below = (member: Value, key: string | number) => callsIn(member, condition, `${path}/${key}`);
  if (isList(value)) return value.flatMap(below);
  if (!isObject(value)) return [];
  const call = intrinsicCall(value, path);
  if (call === undefined) return Object.entries(value).flatMap(([key, member]) => below(member, key));
  const { name, argument } = call;
  const inside = `${path}/${name}`;
  if (name !== 'Fn::If') return [{ name, argument, path: inside }, ...below(argument, name)];
  const [chosenBy, whenTrue, whenFalse] = ifArguments(argument, inside);
  return condition(chosenBy, inside) ? below(whenTrue, `${name}/1`) : below(whenFalse, `${name}/2`);
}

/** The names that a function asks of the template: implicit dependencies. */
export function referencesOf({ name, argument, path }: FunctionCall): readonly Reference[] {
  switch (name) {
    case 'Ref':
      return typeof argument === 'string' ? [{ name: argument, kind: 'Ref', path }] : [];
    case 'Fn::GetAtt': {
      const { logicalId, attribute: read } = getAttTarget(argument, path);
      const attribute = typeof read === 'string' ? read : undefined;
      return [{ name: logicalId, kind: 'Fn::GetAtt', attribute, path }];
    }
    case 'Fn::Sub':
      return subReferences(argument, path).map((text): Reference => {
        const [target = '', attribute] = splitAtFirstDot(text);
        return { name: target, kind: attribute === undefined ? 'Ref' : 'Fn::GetAtt', attribute, path };
      });
    default:
      return [];
  }
}
