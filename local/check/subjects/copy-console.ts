/** Copies what a handler in this process writes to the console. Its logs lack stderr, and under Jest the whole console. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { format } from 'node:util';
import { hasAsyncContexts } from '../../in-process/call-scope';

const METHODS = ['log', 'info', 'warn', 'error'] as const;

/** Checks may run at the same time, so each call is identified by its asynchronous context. */
const copies = new AsyncLocalStorage<string[]>();
let runningCalls = 0;
let restore: readonly (() => void)[] = [];

/** @returns the messages, each after its level. They still reach the console */
export async function copyConsole(call: () => Promise<unknown>): Promise<readonly string[]> {
  const messages: string[] = [];
  if (runningCalls === 0) restore = METHODS.map(wrap);
  runningCalls += 1;

  try {
    await (hasAsyncContexts() ? copies.run(messages, call) : call());
    return messages;
  } finally {
    runningCalls -= 1;
    if (runningCalls === 0) for (const undo of restore) undo();
  }
}

/** A proxy keeps the members of a test's spy. */
function wrap(method: (typeof METHODS)[number]): () => void {
  const original = console[method];
  const level = method === 'log' ? 'INFO' : method.toUpperCase();
  const wrapper = new Proxy(original, {
    apply: (target, self, values) => {
      copies.getStore()?.push(`${level} ${format(...values)}`);
      return Reflect.apply(target, self, values);
    },
  });

  console[method] = wrapper;
  return () => {
    if (console[method] === wrapper) console[method] = original;
  };
}
