import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { defineNamedHandler, type Properties } from 'cdk-custom-resource-kit/runtime';

const locate = ({ zone, name }: Properties): string => path.join(String(process.env.THINGS), `${name}.${zone}`);

export const handler = defineNamedHandler({
  replaceOn: ['zone', 'name'],
  find({ properties }): { readonly mark: string; readonly data: string } | undefined {
    const file = locate(properties);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  },
  apply({ properties, shortOwner }, found) {
    const thing = { mark: shortOwner, size: properties.size, data: found?.data ?? randomUUID() };
    writeFileSync(locate(properties), JSON.stringify(thing));
  },
  delete: ({ properties }) => rmSync(locate(properties)),
});
