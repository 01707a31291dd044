/** Reports mistakes in a handler's definition. Synthesis recognizes them when it loads the handler. */
import { DEFINITION_ERROR, DEFINITION_WARNING_HOOK, WRONG_TYPE_ERROR } from '../../../src/wire';

export function rejectDefinition(message: string): never {
  throw Object.assign(new Error(message), { code: DEFINITION_ERROR });
}

export function rejectType(message: string): never {
  throw Object.assign(new Error(message), { code: WRONG_TYPE_ERROR });
}

export function warnOfDefinition(message: string): void {
  const hook: unknown = Reflect.get(globalThis, DEFINITION_WARNING_HOOK);
  if (typeof hook === 'function') hook(message);
  else console.warn(message);
}
