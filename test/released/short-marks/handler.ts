import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const locate = (name: unknown): string => path.join(String(process.env.THINGS), String(name));

export const handler = defineHandler({
  apply: ({ properties, shortOwner }) => writeFileSync(locate(properties.name), shortOwner),
  delete({ properties, owns }) {
    const file = locate(properties.name);
    if (owns(readFileSync(file, 'utf8'))) rmSync(file);
  },
});
