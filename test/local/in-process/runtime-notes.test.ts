import { readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { defineHandler } from '../../../lambda/runtime';
import { toRecord } from '../../../lambda/shared/values';
import { LocalResource } from '../../../local/local-resource';
import { sha256 } from '../../../src/wire/hash';

test("the runtime's notes reach the rollback, and nothing stays in the temporary folder", async () => {
  const handler = defineHandler({
    replaceOn: ['name'],
    create: ({ properties: { name } }) => ({ physicalResourceId: String(name) }),
    update: ({ properties }) => {
      if (properties.size === 2) throw new Error('too large');
    },
    read: () => ({}),
    delete: () => undefined,
  });
  // Other test files use the same folder.
  let hash = '';
  const notes = (): string[] => readdirSync(tmpdir()).filter((name) => name.includes(hash));
  const found: number[] = [];
  const resource = new LocalResource(async (...args: Parameters<typeof handler>) => {
    const { StackId, LogicalResourceId } = toRecord(args[0]);
    hash = sha256(`${StackId}/${LogicalResourceId}`);
    found.push(notes().length);
    return handler(...args);
  });
  await resource.create({ name: 'a', size: 1 });

  const failed = await resource.update({ name: 'a', size: 2 });

  expect(failed).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
  expect(found.at(-1)).toBe(1);
  expect(notes()).toEqual([]);
});
