/** A thing that is the content of a file. `Text` is written after `Seconds`. */
import { writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { defineHandler } from '../../../../lambda/runtime';

async function write({ Text, Seconds = 0 }: Readonly<Record<string, unknown>>): Promise<void> {
  await delay(Number(Seconds) * 1000);
  writeFileSync(process.env.FILE ?? '', String(Text));
}

export const handler = defineHandler({
  create: async ({ properties }) => write(properties),
  update: async ({ properties }) => {
    if (properties.Text === 'rejected') throw new Error('rejected');
    await write(properties);
  },
  delete: () => {},
});
