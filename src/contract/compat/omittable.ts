/**
 * Lets an interface, such as a request, gain members without breaking programs.
 *
 * A test that writes a request by hand needs a new member to be optional. A function that reads the member
 * needs it never to be `undefined`. Both name the same type, so `?` alone serves only the first.
 */

/**
 * Members that an object may omit, and that are still read without a check for `undefined`.
 *
 * The compiler adds `undefined` to an optional member of a mapped type unless the member's type mentions
 * `void` (`getTypeOfMappedSymbol` in its checker), and `T | (T & void)` is just `T` in use. That does not
 * work for a primitive, because `string & void` is `never`. Only `any` absorbs its `undefined`.
 */
export type Omittable<Members> = {
  [Name in keyof Partial<Members>]: Members[Name] extends object ? Members[Name] | (Members[Name] & void) : any;
};

/** A request in which the omittable members that `Supplied` names are required, with their exact types. */
export type Received<Request, Supplied> = Omit<Request, keyof Supplied> &
  Pick<Supplied, keyof Request & keyof Supplied>;
