/**
 * Up to 0.4.0, the runtime's errors had no code, and its warnings went only to the console. The handler's project may
 * still have such a version, so its wording is recognized here.
 */
import { DEFINITION_ERROR, WRONG_TYPE_ERROR } from '../../../wire';

const PREFIX = 'defineHandler: ';

/** The first versions do not call `DEFINE_HANDLER_HOOK`. */
export function hasEarlierRuntime(bundle: Buffer): boolean {
  return bundle.includes(PREFIX);
}

export function isEarlierWarning(message: string): boolean {
  return message.startsWith(PREFIX);
}

/** Returns the code that today's runtime gives the error, or undefined if the error is not the runtime's. */
export function findCodeOfEarlierError(message: string): string | undefined {
  if (!/^defineHandlers?: /.test(message)) return undefined;
  return message.includes(', but got ') ? WRONG_TYPE_ERROR : DEFINITION_ERROR;
}
