/** Manages a thing that is ready at the third poll. The thing is a file, so every process sees when it is deleted. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

export const handler = defineHandler({
  create: ({ properties: { thing, mode } }) => {
    writeFileSync(String(thing), '');
    return { physicalResourceId: 'slow-1', pending: { polls: 0, mode } };
  },
  update: () => undefined,
  delete: ({ properties: { thing } }) => rmSync(String(thing)),
  poll: ({ properties: { thing }, pending: { polls, mode } }) => {
    if (!existsSync(String(thing))) throw new Error('slow-1 is gone');
    if (mode === 'throw') throw new Error('misconfigured');
    if (mode === 'exit' && polls === 1) process.exit(3);
    return polls < 2 || mode === 'never' ? { pending: { polls: polls + 1, mode } } : { outputs: { polls } };
  },
});
