/** Keeps a note in a file. A `fault` occurs after the write, so that the rollback has something to restore. */
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const readOwner = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).owner : undefined);

export const handler = defineHandler({
  apply: ({ properties: { folder, name, text, fault }, owner, owns }) => {
    const file = join(folder, name);
    if (existsSync(file) && !owns(readOwner(file))) throw new Error(`The note ${name} has another owner.`);
    writeFileSync(file, JSON.stringify({ owner, text }));
    if (fault === 'throw') throw new Error('The notebook is full.');
    if (fault === 'exit') process.exit(7);
    if (fault === 'hang') hang(join(folder, '..', 'child.pid'));
    return { physicalResourceId: name };
  },
  delete: ({ properties: { folder }, physicalResourceId, owns }) => {
    const file = join(folder, physicalResourceId);
    if (owns(readOwner(file))) rmSync(file);
  },
});

export async function addToJournal({ folder, text }) {
  appendFileSync(join(folder, '..', 'journal.txt'), `${text}\n`);
}

function hang(pidFile) {
  writeFileSync(pidFile, String(spawn(process.execPath, ['-e', 'setTimeout(() => {}, 90_000)']).pid));
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}
