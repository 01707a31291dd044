/**
 * Intercepts `process.exit`. An ES module that has imported `exit` by name keeps the original: `syncBuiltinESMExports`
 * would rebind every other import, too, so that an author's wrapper around one would call itself.
 */

type Exit = (code?: number | string | null) => void;

/** That of the current request, because a module may keep the `process.exit` of an earlier one. */
let interceptor: Exit | undefined;

/** @returns a function that lets `process.exit` end the process again */
export function interceptExit(substitute: Exit): () => void {
  const original = process.exit;
  const exit: Exit = (...given) => (interceptor ?? original).call(process, ...given);
  interceptor = substitute;
  Object.assign(process, { exit });

  return () => {
    interceptor = undefined;
    process.exit = original;
  };
}
