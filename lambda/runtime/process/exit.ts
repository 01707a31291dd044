/** Intercepts `process.exit`. The wrapper stays between requests, because a module may keep a reference to it. */

type Exit = (code?: number | string | null) => void;

let isWrapped = false;
let interceptor: Exit | undefined;

/** @returns a function that lets `process.exit` end the process again */
export function interceptExit(substitute: Exit): () => void {
  if (!isWrapped) wrapExit();
  interceptor = substitute;

  return () => {
    interceptor = undefined;
  };
}

function wrapExit(): void {
  const original = process.exit.bind(process);
  const exit: Exit = (...given) => (interceptor ?? original)(...given);
  Object.assign(process, { exit });
  // Otherwise, `import { exit } from 'node:process'` would keep the original.
  process.getBuiltinModule('module').syncBuiltinESMExports();
  isWrapped = true;
}
