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
import { inferSecretType } from './secret-type';
import { hasUnresolved } from './transportable';
import { isPlain } from '../../contract/values';
import { findSecrets } from '../../private/secret-attributes';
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

/** What the type of a token depends on. */
interface Typing {
  readonly context: IResolveContext;
  readonly marksSecrets: boolean;
}

/** @param properties must already have passed `checkProperties` */
export function toTemplateProperties(properties: object, marksSecrets = false): Record<string, unknown> {
  const members = encodeMemberNulls(properties);
  if (!hasUnresolved(members)) return { ...members, PropertyTypes: encodePropertyTypes(members) };
  const types = Lazy.uncachedString({
    produce: (context) => encodePropertyTypes(members, (value) => inferTokenType(value, { context, marksSecrets })),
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
function inferTokenType(value: unknown, typing: Typing): string | undefined {
  const type = inferValueType(value, typing);
  // A number must keep its type, and the members of a list or an object have their own marks.
  const isSentAsIs = type === undefined ? typeof value !== 'number' && Token.isUnresolved(value) : type === STRING_TYPE;
  const isSecret = typing.marksSecrets && isSentAsIs && findSecrets(value, typing.context.scope).length > 0;
  return isSecret ? inferSecretType(value, typing.context.scope) : type;
}

function inferValueType(value: unknown, typing: Typing): string | undefined {
  if (Array.isArray(value)) return inferListType(value, typing);
  if (!Tokenization.isResolvable(value)) return inferIntrinsicType(value, typing);
  if (value === NULL) return 'null';
  if (booleanReferences.has(value)) return 'false';
  if (value.typeHint === ResolutionTypeHint.NUMBER) return '0';
  return encodeType(value.resolve(typing.context), (produced) => inferTokenType(produced, typing));
}

function inferListType(list: readonly unknown[], typing: Typing): string | undefined {
  // The element that encodes a list token cannot be resolved on its own.
  if (Token.isUnresolved(list) || !hasUnresolved(list)) return undefined;

  const elements = list.map((value) => ({ value, type: encodeType(value, (part) => inferTokenType(part, typing)) }));
  return joinListTypes(markOmittedElements(elements, typing.context));
}

/**
 * Returns the type of an intrinsic function's result.
 *
 * `Fn::If` has two possible values. If their types differ, the template selects the type with the same condition.
 */
function inferIntrinsicType(value: unknown, typing: Typing): string | undefined {
  const [[name = '', argument] = [], ...others] = isPlain(value) ? Object.entries(value) : [];
  if (others.length > 0 || !/^(?:Ref|Fn::.+)$/.test(name)) return undefined;
  if (name === 'Ref' && argument === 'AWS::NoValue') return OMITTED_TYPE;
  if (name !== 'Fn::If' || !Array.isArray(argument)) return STRING_TYPE;

  const [condition, ...branches] = argument;
  const [then = STRING_TYPE, otherwise = STRING_TYPE] = branches.map((branch) =>
    encodeType(branch, (produced) => inferTokenType(produced, typing)),
  );
  return then === otherwise ? then : Fn.conditionIf(condition, then, otherwise).toString();
}
