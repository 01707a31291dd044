import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { defineNamedHandler, type Properties } from 'cdk-custom-resource-kit/runtime';

const locate = ({ zone, name }: Properties): string => path.join(String(process.env.THINGS), `${name}.${zone}`);

export const handler = defineNamedHandler({
  replaceOn: ['zone', 'name'],
  hasMark: false,
  find({ properties }): { readonly data: string } | undefined {
    return existsSync(locate(properties)) ? JSON.parse(readFileSync(locate(properties), 'utf8')) : undefined;
  },
  apply({ properties }, found) {
    writeFileSync(locate(properties), JSON.stringify({ size: properties.size, data: found?.data ?? randomUUID() }));
  },
  delete: ({ properties }) => rmSync(locate(properties)),
});
