/** One process serves consecutive loads, and no bundle affects the next one's. */
import type { Load, LoadRequest } from '../../../src/packaging/node/findings';
import { loadInChildProcess } from '../../../src/packaging/node/load-process';
import { DEFINE_HANDLER_HOOK } from '../../../src/wire';

const load = (bundle: string, kind: LoadRequest['kind'] = 'first'): Load =>
  loadInChildProcess({ bundle, kind, variables: 'set', exportName: 'handler', use: 'provider' });

const EXPORT = 'exports.handler = () => {};';

/** The `process` of the program itself. A context is no security boundary, so code that means to can reach it. */
const REAL_PROCESS = `(await import('x').catch((error) => error.constructor.constructor('return process')()))`;

const findProcessId = (): number => Number(load(`throw new Error(${REAL_PROCESS}.pid)`, 'second').failure);

test('consecutive loads share a process, which ends after them', async () => {
  const [first, second] = [findProcessId(), findProcessId()];

  const isRunning = (): boolean => {
    try {
      return process.kill(first, 0);
    } catch {
      return false;
    }
  };
  while (isRunning()) await new Promise((resolve) => setTimeout(resolve, 20));

  expect(second).toBe(first);
  expect(findProcessId()).not.toBe(first);
});

test.each([
  ['changes globals', `globalThis.seen = 1; Object.prototype.seen = 1; ${EXPORT}`, undefined],
  ['leaves a rejected promise', `Promise.reject(new Error()); ${EXPORT}`, undefined],
  ['keeps running afterwards', `(async () => { for (;;) await 0; })(); ${EXPORT}`, undefined],
  ['crashes the process', `${REAL_PROCESS}.kill(${REAL_PROCESS}.pid, "SIGKILL")`, 'The code does not finish loading'],
])('a bundle that %s does not affect the next load', (_name, bundle, failure) => {
  expect(load(bundle, failure === undefined ? 'first' : 'second').failure).toBe(failure);

  const next = load(`if (globalThis.seen) throw new Error('seen'); ${EXPORT}`);

  expect(next).toEqual({ problem: '', warnings: [], handlers: [], readsVariables: false });
});

describe.each<LoadRequest['kind']>(['first', 'second'])('in the %s load', (kind) => {
  const hook = `globalThis[${JSON.stringify(DEFINE_HANDLER_HOOK)}]`;

  test.each([
    'process',
    'process.env',
    'module',
    'exports',
    'require',
    'require("fs")',
    'require("fs").prototype',
    'require("process")',
    'fetch[Symbol.toPrimitive]',
    'globalThis.constructor',
    'module.constructor.constructor("return this")().constructor',
    hook,
    `${hook}({})`,
  ])('a change to the prototypes of %s alters nothing that is found for the next handler', (value) => {
    const define = `${hook}({ handlers: {} }); ${EXPORT}`;
    const change = `for (let at = ${value}; (at = Object.getPrototypeOf(at)); ) at.neverShared = true;`;
    const alone = load(define, kind);

    expect(load(`${change} ${EXPORT}`, kind).failure).toBeUndefined();

    expect(alone.handlers).toMatchObject([{ lacksDelete: false }]);
    expect(load(define, kind)).toEqual(alone);
  });
});

test('a finding may contain any character', () => {
  expect(load('throw new Error("a\\u2028b\\n100%\\ud800")').failure).toBe('a\u2028b\n100%\ud800');
});

test('the second load waits for WebAssembly, which Node.js compiles in the background', () => {
  const bundle = `await WebAssembly.instantiate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0])); ${EXPORT}`;

  const found = loadInChildProcess({
    bundle,
    kind: 'second',
    variables: 'set',
    exportName: 'handler',
    use: 'provider',
  });

  expect(found).toEqual({ problem: '', warnings: [], handlers: [], readsVariables: false });
});
