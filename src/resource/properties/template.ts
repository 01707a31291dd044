/**
 * Builds the template's properties: the author's values, plus `PropertyTypes`, from which the runtime restores their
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
import { markOmittedElements } from './omitted-elements';
import { hasUnresolved } from './transportable';
import { isPlain } from '../../contract/values';
import { OMITTED_TYPE, STRING_TYPE, encodeType, encodePropertyTypes, joinListTypes } from '../../wire/property-types';

/** Represents null, which a template cannot contain. `PropertyTypes` marks this string as null. */
const NULL = Token.asAny('null');

/** References to booleans. The CDK has no type hint for them. */
const booleanReferences = new WeakSet<IResolvable>();

/** Marks a reference as one that resolves to `true` or `false`. */
export function markAsBoolean(reference: Reference): IResolvable {
  booleanReferences.add(reference);
  return reference;
}

/** @param properties must already have passed `checkProperties` */
export function toTemplateProperties(properties: object): Record<string, unknown> {
  const members = encodeMemberNulls(properties);
  if (!hasUnresolved(members)) return { ...members, PropertyTypes: encodePropertyTypes(members) };
  const types = Lazy.uncachedString({
    produce: (context) => encodePropertyTypes(members, (value) => inferTokenType(value, context)),
  });
  return { ...members, PropertyTypes: types };
}

function encodeNulls(value: unknown): unknown {
  if (value === null) return NULL;
  if (Array.isArray(value)) return value.map(encodeNulls);
  return isPlain(value) ? encodeMemberNulls(value) : value;
}

function encodeMemberNulls(value: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, encodeNulls(member)]));
}

/** Returns the type of a token, an intrinsic function or a list that has one, or undefined for any other value. */
function inferTokenType(value: unknown, context: IResolveContext): string | undefined {
  if (Array.isArray(value)) return inferListType(value, context);
  if (!Tokenization.isResolvable(value)) return inferIntrinsicType(value, context);
  if (value === NULL) return 'null';
  if (booleanReferences.has(value)) return 'false';
  if (value.typeHint === ResolutionTypeHint.NUMBER) return '0';
  return encodeType(value.resolve(context), (produced) => inferTokenType(produced, context));
}

function inferListType(list: readonly unknown[], context: IResolveContext): string | undefined {
  // The element that encodes a list token cannot be resolved on its own.
  if (Token.isUnresolved(list) || !hasUnresolved(list)) return undefined;

  const elements = list.map((value) => ({ value, type: encodeType(value, (part) => inferTokenType(part, context)) }));
  return joinListTypes(markOmittedElements(elements, context));
}

/**
 * Returns the type of an intrinsic function's result.
 *
 * `Fn::If` has two possible values. If their types differ, the template selects the type with the same condition.
 */
function inferIntrinsicType(value: unknown, context: IResolveContext): string | undefined {
  const [[name = '', argument] = [], ...others] = isPlain(value) ? Object.entries(value) : [];
  if (others.length > 0 || !/^(?:Ref|Fn::.+)$/.test(name)) return undefined;
  if (name === 'Ref' && argument === 'AWS::NoValue') return OMITTED_TYPE;
  if (name !== 'Fn::If' || !Array.isArray(argument)) return STRING_TYPE;

  const [condition, ...branches] = argument;
  const [then = STRING_TYPE, otherwise = STRING_TYPE] = branches.map((branch) =>
    encodeType(branch, (produced) => inferTokenType(produced, context)),
  );
  return then === otherwise ? then : Fn.conditionIf(condition, then, otherwise).toString();
}
