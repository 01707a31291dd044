/** The service that the handlers call. It stores each thing as a file in the folder `THINGS`. */
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';

function toPath(id: string): string {
  return path.join(process.env.THINGS ?? '', encodeURIComponent(id));
}

/** Creates a thing. If it exists, only the same owner may recreate it. */
export function make(id: string, owner: string, size: number): void {
  if (has(id) && read(id).owner !== owner) throw new Error(`"${id}" exists`);
  // A recreated thing has lost its data.
  writeFileSync(toPath(id), JSON.stringify({ owner, size, data: randomUUID() }));
}

function read(id: string): { readonly owner: string } {
  return JSON.parse(readFileSync(toPath(id), 'utf8'));
}

export function change(id: string, size: number): void {
  writeFileSync(toPath(id), JSON.stringify({ ...read(id), size }));
}

export function has(id: string): boolean {
  return existsSync(toPath(id));
}

export function remove(id: string): void {
  rmSync(toPath(id), { force: true });
}
