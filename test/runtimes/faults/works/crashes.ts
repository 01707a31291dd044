import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Work } from '../scenario';

const never = async (): Promise<never> => new Promise(() => {});

function raise(error: unknown): never {
  throw error;
}

async function throwInTimer(error: unknown): Promise<void> {
  setTimeout(raise, 5, error);
  await sleep(100);
}

async function rejectMeanwhile(error: unknown): Promise<void> {
  void Promise.reject(error);
  await sleep(100);
}

/** The kinds of crash. Most of them leave the method running. */
export const CRASH_KINDS: Readonly<Record<string, (error: Error) => unknown>> = {
  'a timer throws': throwInTimer,
  'a timer throws a string': async ({ message }) => throwInTimer(message),
  'a timer throws, and the method hangs': async (error) => throwInTimer(error).then(never),
  'an emitter has no listener': async (error) => {
    setImmediate(() => new EventEmitter().emit('error', error));
    await sleep(100);
  },
  'a promise rejects meanwhile': rejectMeanwhile,
  'a promise rejects as the method returns': (error) => void Promise.reject(error),
  'errors keep coming': async (error) => {
    setInterval(raise, 1, error);
    setInterval(() => void Promise.reject(error), 1);
    await sleep(100);
  },
  'process.exit': () => process.exit(3),
  'process.exit in a timer': async () => {
    setTimeout(() => process.exit(3), 5);
    await sleep(100);
  },
  'process.exit in try and catch': () => {
    try {
      process.exit(3);
    } catch {
      process.exit(1);
    }
  },
  'a listener exits': async (error) => {
    process.prependListener('uncaughtException', () => process.exit(1));
    await throwInTimer(error);
  },
  'a listener exits later': async (error) => {
    process.on('uncaughtException', () => void sleep(5).then(() => process.exit(1)));
    await throwInTimer(error);
  },
  'a listener rethrows': async (error) => {
    process.on('uncaughtException', raise).on('unhandledRejection', raise);
    await rejectMeanwhile(error);
  },
  'a monitor exits': async (error) => {
    process.on('uncaughtExceptionMonitor', () => process.exit(1));
    await throwInTimer(error);
  },
  'process.exit in the only listener for rejections': async (error) => {
    process.removeAllListeners('unhandledRejection').on('unhandledRejection', () => process.exit(3));
    await rejectMeanwhile(error);
  },
};

/** Creates a thing, and then crashes as the property `Crash` says, with a masked secret in the error. */
export const work: Work = async ({ checkpoint, pending, properties = {}, secret }) => {
  if (properties.InPoll && pending === undefined) return { physicalResourceId: 'thing-1', pending: 1 };

  await checkpoint?.('thing-1', (id) => id);
  await CRASH_KINDS[String(properties.Crash)]?.(new Error(`wrong password ${secret}`));
  return { physicalResourceId: 'thing-1' };
};
