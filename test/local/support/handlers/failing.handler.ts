/** A provider whose Create fails in the way that its property `Do` names. */
import { defineHandler, type HandlerResult } from '../../../../lambda/runtime';

const WORKS: Readonly<Record<string, () => HandlerResult | Promise<HandlerResult>>> = {
  throw: () => {
    throw new Error('no quota left');
  },
  exit: () => process.exit(3),
  'throw in a timer': async () =>
    new Promise(() => {
      setTimeout(() => {
        throw new Error('thrown in a timer');
      });
    }),
  'never end': async () =>
    new Promise(() => {
      setInterval(() => undefined, 1000);
    }),
  'block the event loop': () => {
    for (;;) {
      /* nothing else runs */
    }
  },
};

export const handler = defineHandler({
  create: async ({ properties }) => WORKS[String(properties.Do)]?.(),
  update: () => undefined,
  delete: () => undefined,
});
