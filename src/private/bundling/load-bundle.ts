/**
 * A program that loads a handler's bundle, and writes the handlers, errors and warnings of `defineHandler`
 * (rehearsal.ts runs it).
 *
 * The bundle cannot reach anything. Stand-ins replace the modules of Node.js, the environment, the network
 * and the console.
 */
import { readFileSync, writeSync } from 'fs';
import { runInNewContext } from 'vm';
import type { DefinedHandler } from './rehearsal';
import { DEFINE_HANDLER_HOOK } from '../../wire';

const [STDIN, STDOUT] = [0, 1];

/** Can be called, and every result and every member is the stand-in itself. As text it is empty. */
const standIn: object = new Proxy(class {}, {
  get: (target, name) => {
    if (name === 'prototype') return target.prototype;
    return name === Symbol.toPrimitive ? () => '' : standIn;
  },
  set: () => true,
  apply: () => standIn,
  construct: () => standIn,
});

/** Global names that Node.js adds to the language, such as `process`, `Buffer` and `fetch`. */
function namesOfNode(): string[] {
  const ofLanguage: unknown[] = runInNewContext('Object.getOwnPropertyNames(globalThis)');
  return Object.getOwnPropertyNames(globalThis).filter((name) => !ofLanguage.includes(name));
}

/** The warnings of `defineHandler`. Other output of the bundle is dropped. */
const warnings: string[] = [];
const warn = (text: unknown): void => {
  if (String(text).startsWith('defineHandler: ')) warnings.push(String(text));
};

/** The methods and the contract of each handler. The export does not show them if it wraps the handler. */
const kinds = new Set<unknown>();

function describeHandler(kind: unknown): DefinedHandler {
  const { handlers, contract } = Object(kind);
  const { update, read } = Object(handlers);
  return { alwaysReplaces: update === 'replace', hasRead: Boolean(read), hasContract: Boolean(contract) };
}

/** A stand-in with some members that are real. */
const standInWith = (members: object): object =>
  new Proxy(members, {
    get: (target, name) => Reflect.get(target, name) ?? standIn,
  });

/**
 * What is wrong, to complete "the entry must …"; empty if nothing is. Other errors do not count, because the
 * stand-ins may have caused them.
 */
function faultOf(bundle: string, exportName: string, isPolled: boolean): string {
  const module = { exports: {} };
  const real = {
    console: standInWith({ warn }),
    process: standInWith({ version: process.version }),
    [DEFINE_HANDLER_HOOK]: (kind: unknown) => kinds.add(kind),
  };
  const globals = { ...Object.fromEntries(namesOfNode().map((name) => [name, standIn])), ...real };
  try {
    const ofModule = {
      module,
      exports: module.exports,
      require: () => standIn,
      __filename: '',
      __dirname: '',
    };
    runInNewContext(bundle, { ...globals, ...ofModule });
  } catch (error) {
    const { message } = Object(error);
    return /^defineHandlers?: /.test(message) ? `load, got ${message}` : '';
  }
  const handler: unknown = Reflect.get(module.exports, exportName);
  if (typeof handler !== 'function') {
    const fix = 'make it with defineHandler, or name another export as exportName';
    return `export "${exportName}" as a function, got ${typeof handler}; ${fix}`;
  }
  const kind: unknown = handler === standIn ? undefined : Reflect.get(handler, 'kind');
  // The handler's project may have an earlier version of the runtime, which does not call the hook.
  if (kind !== undefined) kinds.add(kind);
  const hasPoll = Object(kind).handlers?.poll !== undefined;
  if (!hasPoll || isPolled) return '';
  const fix = 'pass the time that the whole work may take';
  return `have a provider with totalTimeout, since it has a poll, got none; ${fix}`;
}

const [, , exportName = '', isPolled] = process.argv;
const fault = faultOf(readFileSync(STDIN, 'utf8'), exportName, isPolled === 'true');
writeSync(STDOUT, JSON.stringify({ fault, warnings, handlers: [...kinds].map(describeHandler) }));
// Stops what the bundle may have started.
process.exit();
