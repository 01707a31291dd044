/** A named handler for notes, each a JSON file in `$FOLDER`. `$BUG` plants a bug. */
import { mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { ProviderHandler, ResourceProvider, Things, TypedCustomResource } from '../../../../src';
import { acknowledge } from '../../../support/acknowledge';
import { writeFiles } from '../handler-file/write-files';

const HANDLER = `
  import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
  import { defineNamedHandler } from 'cdk-custom-resource-kit/runtime';
  const { FOLDER, BUG } = process.env;
  export const handler = defineNamedHandler({
    replaceOn: ['name'],
    find: async ({ properties: { name } }) => {
      if (BUG !== 'throws' && !existsSync(FOLDER + '/' + name)) return undefined;
      return { mark: JSON.parse(readFileSync(FOLDER + '/' + name, 'utf8')).mark };
    },
    apply: async ({ properties: { name, text }, owner }, found) => {
      if (found && BUG === 'ignores') return;
      const dropsMark = BUG === 'forgets' || (found && BUG === 'overwrites');
      writeFileSync(FOLDER + '/' + name, JSON.stringify({ text, mark: dropsMark ? undefined : owner }));
    },
    delete: async ({ properties: { name } }) => rmSync(FOLDER + '/' + name),
  });`;

/** @returns the file, whose folder has an empty folder `notes` */
export function writeNamedHandler(): string {
  const file = writeFiles({ 'note.handler.ts': HANDLER });
  mkdirSync(join(dirname(file), 'notes'));
  mkdirSync(join(dirname(file), 'node_modules'));
  symlinkSync(join(__dirname, '../../../..'), join(dirname(file), 'node_modules', 'cdk-custom-resource-kit'));
  return file;
}

/**
 * @param notes the properties for each construct's ID in the stack `Shop`
 * @param isChain whether each note depends on the one before it
 * @param oldPath the construct that the notes have moved from
 */
export function synthesizeNotes(
  handler: ProviderHandler,
  notes: Readonly<Record<string, Record<string, string>>>,
  { isChain, oldPath }: { readonly isChain?: boolean; readonly oldPath?: string } = {},
): string {
  const app = new App();
  const stack = new Stack(app, 'Shop');
  acknowledge(stack, 'mayTakeOver');
  const provider = new ResourceProvider(stack, 'Provider', { handler });
  let previous: TypedCustomResource | undefined;
  for (const [id, properties] of Object.entries(notes)) {
    const note = new TypedCustomResource(stack, id, { provider, resourceType: 'Custom::Note', properties });
    if (isChain && previous) note.node.addDependency(previous);
    previous = note;
    if (oldPath !== undefined) Things.of(note).movedFrom({ path: oldPath });
  }
  return app.synth().directory;
}
