/** The types of the methods that an author writes, with or without a contract. */
import type {
  Awaitable,
  CreateRequest,
  HandlerResult,
  LambdaHandler,
  NewThing,
  Outputs,
  PendingResult,
  PhysicalResourceRequest,
  PollRequest,
  Properties,
  ResourceRequest,
} from './types';
import type { Contract, OutputsOf } from '../../src/contract';
import type { Received } from '../../src/contract/compat/omittable';

/** Results without an ID: those of `read` and `poll`. */
export interface KeepsId {
  readonly physicalResourceId?: never;
}

/**
 * A result with the outputs that a contract requires. If no output is required, the method may return
 * nothing.
 */
export type ResultWith<O> =
  Record<never, never> extends O
    ? (HandlerResult<O> & KeepsId) | void
    : HandlerResult<O> & KeepsId & { readonly outputs: O };

/** What `read` returns if the thing exists: at least `{}`. */
export type FoundWith<O, P = Properties> = Exclude<ResultWith<O>, void> & {
  /**
   * The properties in `replaceOn`, with the values that the thing has. By them the runtime knows the thing,
   * also after a change of the contract.
   */
  readonly properties?: Partial<P>;
};

/** What `create` and `update` return: a result, and the id of the thing. */
export type NewResultWith<O> =
  Record<never, never> extends O
    ? (HandlerResult<O> & NewThing) | void
    : HandlerResult<O> & NewThing & { readonly outputs: O };

/** A result, or that it is pending. */
export type ResultOrPending<O, State> = ResultWith<O> | PendingResult<State>;

/** The same of `create` and `update`. */
export type NewResultOrPending<O, State> = NewResultWith<O> | (PendingResult<State> & NewThing);

/**
 * The methods behind a custom resource. Each returns or throws, or returns a promise.
 *
 * @typeParam Supplied the omittable members that requests are known to have. `defineHandler` sets it. By
 * default there are none, so that a test can call a method with a request that it writes by hand.
 */
export interface ResourceHandlers<P, O, Name extends string, State, Supplied = unknown> {
  /**
   * Changes the thing in place. List properties that cannot change in place in `replaceOn`.
   *
   * It must be able to start from any state, because CloudFormation rolls back with another Update that has
   * old and new properties swapped.
   *
   * Return no `physicalResourceId`, unless the method has created another thing: for a different ID,
   * CloudFormation deletes the old thing, or the new one if the deployment fails.
   *
   * With `'replace'`, every change creates a new thing with `create`. CloudFormation deletes the old one
   * after the whole stack is updated. Declare `read`, too. It then supplies the outputs and `noEcho` whenever
   * an Update keeps the thing.
   */
  update:
    | 'replace'
    | ((request: Received<PhysicalResourceRequest<P, Name>, Supplied>) => Awaitable<NewResultOrPending<O, State>>);
  /**
   * Calls `create` if `update` throws and `read` does not find the thing, even if the new thing gets another
   * ID. CloudFormation then deletes the old ID.
   *
   * Set it only if `read` and `delete` go by `physicalResourceId`, and `read` throws when it cannot tell.
   * Otherwise a failed update may delete a live thing.
   *
   * @default false - a missing thing is created again only if it keeps its ID. Otherwise the Update fails
   */
  recreateIfMissing?: boolean;
  /**
   * Handles the Delete after a Create that was cut off or cancelled, so that the id of the thing is unknown.
   *
   * `'delete'` calls `delete` with `defaultPhysicalResourceId`. A function looks for the thing by a tag or a
   * token, and deletes it. A name is not enough, because the thing with that name may belong to somebody
   * else. It is not called if `create` has thrown, because a thing that was retained may have the name.
   *
   * If the thing holds data, delete it only while it is unfinished. A finished thing may be one that the
   * stack has retained earlier.
   *
   * @default - nothing is deleted, and the log says so
   */
  deleteUnknown?: 'delete' | ((request: Received<ResourceRequest<Partial<P>, Name>, Supplied>) => unknown);
  /** Makes the thing. */
  create(request: Received<CreateRequest<P, Name>, Supplied>): Awaitable<NewResultOrPending<O, State>>;
  /**
   * Deletes the thing. If the thing does not exist, return. What it returns does not count, except for
   * `{ pending }` if there is a `poll`.
   */
  delete(request: Received<PhysicalResourceRequest<Partial<P>, Name>, Supplied>): unknown;
  /**
   * Reads the thing with the id `physicalResourceId`: its outputs, and in `properties` its values of those in
   * `replaceOn`. `undefined` if the thing does not exist, or does not belong to this resource.
   *
   * The runtime calls it if the physical ID does not show the thing's `replaceOn` values, before it reuses an
   * earlier thing, and after `update` has thrown. It may pass an ID that does not exist. Throw if you cannot
   * tell whether the thing exists.
   *
   * @default - none, which is only right if the thing is never replaced
   */
  read?(request: Received<PhysicalResourceRequest<P, Name>, Supplied>): Awaitable<FoundWith<O, P> | null | undefined>;
  /**
   * Returns the result of work that `create`, `update` or `delete` has begun, or `{ pending }` again if it is
   * not done. If it throws, the request fails.
   *
   * It is called every 5 seconds at first and every minute later, until `ServiceTimeout` is nearly over. The
   * provider needs a `totalTimeout`.
   *
   * Declare `deleteUnknown`, too. If the deployment fails in the meantime, CloudFormation cancels the Create,
   * and sends a Delete without the thing's id.
   */
  poll?(request: Received<PollRequest<P, Name, State>, Supplied>): Awaitable<ResultOrPending<O, State> | void>;
}

/**
 * `read` is necessary if things are replaced, because a rollback may have to find out which values the
 * thing has.
 */
export interface RollbackNeedsRead<P, O, Name extends string, Supplied = unknown> {
  read(request: Received<PhysicalResourceRequest<P, Name>, Supplied>): Awaitable<FoundWith<O, P> | null | undefined>;
}

/**
 * Methods that include `read`. It has no signature here, because the compiler does not infer the type of the
 * request from a signature inside a union.
 */
export interface HasRead {
  readonly read: CallableFunction;
}

/** The methods of a resource whose thing is never replaced. */
export interface OnlyInPlace {
  readonly update: CallableFunction;
}

/** The methods for a contract that replaces on changes of `ReplaceOn`. */
export type ContractHandlers<
  P,
  O,
  Name extends string,
  ReplaceOn extends string,
  State,
  Supplied = unknown,
> = ResourceHandlers<P, O, Name, State, Supplied> &
  ([ReplaceOn] extends [never] ? OnlyInPlace | HasRead : RollbackNeedsRead<P, O, Name, Supplied>);

/** Names of the top-level properties. */
export type NameOf<Input> = Input extends unknown ? keyof Input & string : never;

/** The methods for a contract: `const methods: MethodsFor<typeof databaseUser> = { … }`. */
export type MethodsFor<C, State = unknown> =
  C extends Contract<infer Input, infer P, infer O, infer ReplaceOn>
    ? ContractHandlers<P, OutputsOf<O>, NameOf<Input>, ReplaceOn, State>
    : never;

/** The methods without a contract, with or without `read`. */
export interface PlainHandlers<State, Supplied = unknown>
  extends ResourceHandlers<Properties, Outputs, string, State, Supplied> {
  /**
   * Properties that replace the thing if they change. `create` makes a new thing, and CloudFormation deletes
   * the old one. Declare `read`, too.
   *
   * @default - every Update changes the thing in place
   */
  replaceOn?: readonly string[];
}

interface PlainOnlyInPlace extends OnlyInPlace {
  replaceOn?: undefined;
}

/** The methods without a contract. */
export type Handlers<State = unknown, Supplied = unknown> = PlainHandlers<State, Supplied> &
  (PlainOnlyInPlace | HasRead);

/** A handler with a contract. `defineHandlers` puts several behind one function. */
export interface ContractHandler extends LambdaHandler {
  /** The contract's resource type. */
  readonly resourceType: string;
}
