/**
 * Properties for the template: the author's values, and `PropertyTypes`, by which the runtime restores their
 * types.
 */
import {
  Fn,
  IResolvable,
  IResolveContext,
  Lazy,
  Reference,
  ResolutionTypeHint,
  Token,
  Tokenization,
} from 'aws-cdk-lib';
import { isLate } from './transportable';
import { isPlain } from '../../contract/values';
import { LEFT_OUT, TEXT, typeOf, typesOf } from '../../wire/property-types';

/** Stands for null, which a template cannot hold. `PropertyTypes` tells that this text is null. */
const NULL = Token.asAny('null');

/** References to booleans. The CDK has no type hint for them. */
const booleanReferences = new WeakSet<IResolvable>();

/** Notes that a reference becomes `true` or `false`. */
export function booleanReference(reference: Reference): IResolvable {
  booleanReferences.add(reference);
  return reference;
}

/** @param properties have been checked */
export function templateProperties(properties: object): Record<string, unknown> {
  const members = membersWithoutNull(properties);
  if (!isLate(members)) return { ...members, PropertyTypes: typesOf(members) };
  const types = Lazy.uncachedString({
    produce: (context) => typesOf(members, (value) => typeOfToken(value, context)),
  });
  return { ...members, PropertyTypes: types };
}

function withoutNull(value: unknown): unknown {
  if (value === null) return NULL;
  if (Array.isArray(value)) return value.map(withoutNull);
  return isPlain(value) ? membersWithoutNull(value) : value;
}

function membersWithoutNull(value: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, withoutNull(member)]));
}

/** The type of a token or of an intrinsic function; undefined for other values. */
function typeOfToken(value: unknown, context: IResolveContext): string | undefined {
  if (!Tokenization.isResolvable(value)) return typeOfFunction(value, context);
  if (value === NULL) return 'null';
  if (booleanReferences.has(value)) return 'false';
  if (value.typeHint === ResolutionTypeHint.NUMBER) return '0';
  return typeOf(value.resolve(context), (produced) => typeOfToken(produced, context));
}

/**
 * The type of the value of an intrinsic function.
 *
 * `Fn::If` has one of two values. If their types differ, the template chooses the type by the same condition.
 */
function typeOfFunction(value: unknown, context: IResolveContext): string | undefined {
  const [[name = '', argument] = [], ...others] = isPlain(value) ? Object.entries(value) : [];
  if (others.length > 0 || !/^(?:Ref|Fn::.+)$/.test(name)) return undefined;
  if (name === 'Ref' && argument === 'AWS::NoValue') return LEFT_OUT;
  if (name !== 'Fn::If' || !Array.isArray(argument)) return TEXT;
  const [condition, ...branches] = argument;
  const [then = TEXT, otherwise = TEXT] = branches.map((branch) =>
    typeOf(branch, (produced) => typeOfToken(produced, context)),
  );
  return then === otherwise ? then : Fn.conditionIf(condition, then, otherwise).toString();
}
