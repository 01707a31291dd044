/** `defineNamedHandler` creates the Lambda handler function for a thing whose name the stack chooses. */
import type { ContractHandler, NameOf, Unnamed } from '../../types/handlers';
import { publishDefinition, splitArguments, type Fixed } from '../define-handler';
import { rejectDefinition } from '../definition-problems';
import type { NamedMethods } from './calls';
import { normalizeNamed } from './normalize-named';
import type { Contract, OutputsOf, OutputTable } from '../../../../src/contract';
import { isPlain } from '../../../shared/values';
import type { NamedHandlers, ThingWith } from '../../types/named-form';
import type { LambdaHandler, Outputs, Properties } from '../../types/requests';
import { checkMembers, expectObject } from '../parse-methods';

const CALLER = 'defineNamedHandler';

/**
 * Creates a Lambda handler function for a thing that the contract's `replaceOn` properties name. The runtime never
 * changes or deletes a thing without this resource's ownership mark. If there is no place for one, set `hasMark`.
 *
 * Each `replaceOn` property must be a string, a number or a boolean, and be required or have a default. The physical
 * ID is their values, joined by slashes, so none may be a secret. `owner` and `shortOwner` show that ID, so they change
 * with the name.
 *
 * @param contract the result of `defineResource` from `cdk-custom-resource-kit/contract`
 * @throws if a method is missing, or `replaceOn` is empty
 */
export function defineNamedHandler<
  Input,
  P,
  O extends OutputTable,
  ReplaceOn extends string,
  Thing extends ThingWith<HasMark>,
  State = never,
  HasMark extends boolean = true,
>(
  contract: Contract<Input, P, O, ReplaceOn>,
  handlers: NamedHandlers<Fixed<P>, OutputsOf<Fixed<O>>, NameOf<Fixed<Input>>, Fixed<ReplaceOn>, Thing, State, HasMark>,
): ContractHandler<Unnamed<Input>, O>;
/**
 * The same without a contract. `replaceOn` lists the properties that name the thing.
 *
 * @throws if a method is missing, or `replaceOn` is empty
 */
export function defineNamedHandler<Thing extends ThingWith<HasMark>, State = never, HasMark extends boolean = true>(
  handlers: NamedHandlers<Properties, Outputs, string, string, Thing, State, HasMark> & {
    replaceOn: readonly string[];
  },
): LambdaHandler;
export function defineNamedHandler(...given: readonly unknown[]): LambdaHandler {
  const { contract, methods } = splitArguments(CALLER, given);
  checkNamedMethods(methods);

  if (contract && methods.replaceOn) rejectDefinition(`${CALLER}: List replaceOn only in the contract.`);
  const replaceOn = contract?.replaceOn ?? methods.replaceOn ?? [];
  if (replaceOn.length === 0) rejectDefinition(`${CALLER}: replaceOn must list the properties that name the thing.`);

  return publishDefinition({ contract, ...normalizeNamed({ methods, replaceOn, hasMark: methods.hasMark ?? true }) });
}

function checkNamedMethods(given: unknown): asserts given is NamedMethods & { readonly replaceOn?: readonly string[] } {
  expectObject(CALLER, given);

  // A class may have helpers with these names.
  const unused = ['create', 'update', 'read', 'recreateIfMissing'].filter((name) => isPlain(given) && name in given);
  if (unused.length > 0) {
    rejectDefinition(`${CALLER}: Remove ${unused.join(' and ')}. The runtime calls find, apply and delete instead.`);
  }

  if (given.hasMark === false && given.deleteUnknown !== undefined) {
    rejectDefinition(`${CALLER}: Remove deleteUnknown. With hasMark: false, it could delete another owner's thing.`);
  }

  const optional = { poll: [undefined], deleteUnknown: ['delete', undefined] };
  checkMembers(CALLER, given, { find: [], apply: [], delete: [], ...optional });
}
