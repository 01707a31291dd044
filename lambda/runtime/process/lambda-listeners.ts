/**
 * Suspends Lambda's own listeners for uncaught errors. They report the error unmasked, and end the process before the
 * runtime can respond with the thing's ID. Version 3 of Amazon's runtime client has them, and version 4.0.2 has none.
 *
 * @see https://github.com/aws/aws-lambda-nodejs-runtime-interface-client
 */

/** Matches their source, because nothing else distinguishes them from the listeners of an author or a monitor. */
export const LAMBDA_LISTENER = /\b(?:errorCallbacks\.un(?:caught|handled)|structuredConsole\.logError)/;

type Listener = (error: unknown) => void;

/**
 * Puts `substitute` in the place of Lambda's listener, if the event has one.
 *
 * @returns a function that restores Lambda's listener, or undefined if there is none
 */
export function replaceLambdaListener(event: string, substitute: Listener): (() => void) | undefined {
  const emitter: NodeJS.EventEmitter = process;
  const original = emitter.listeners(event).find(isLambdaListener);
  if (original === undefined) return undefined;

  emitter.off(event, original);
  emitter.prependListener(event, substitute);

  return () => {
    // A method that has removed all listeners meant Lambda's, too.
    if (!emitter.listeners(event).includes(substitute)) return;
    emitter.off(event, substitute);
    emitter.prependListener(event, original);
  };
}

function isLambdaListener(listener: unknown): listener is Listener {
  return LAMBDA_LISTENER.test(String(listener));
}
