/**
 * Owns the child processes of one host and their temporary folders: they begin here, and end here, however
 * this process ends.
 *
 * A frozen child cannot notice that its parent is gone, and SIGKILL leaves the parent no time: a tiny shell
 * keeps the list of children on a pipe and kills them when the pipe closes.
 */
import { ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { FunctionProcess, ProcessSettings } from './function-process';

/** Each line is the whole list; the end of the input is the end of the parent. `$1` is the host's folder. */
const KEEPER = `trap '' INT TERM HUP
pids=
while read -r line; do pids=$line; done
for pid in $pids; do kill -s KILL -- "-$pid"; done
command -p rm -rf -- "$1"`;

export class Processes {
  private readonly running = new Set<FunctionProcess>();
  private keeper: ChildProcess | undefined;
  private folder: string | undefined;
  private closed = false;

  /** @throws when the host is closed: nothing starts any more */
  public start(settings: ProcessSettings): FunctionProcess {
    this.open();
    const started = new FunctionProcess(settings);
    this.running.add(started);
    this.tellKeeper();
    void started.ended.then(() => {
      // Its id may be given to another process.
      this.running.delete(started);
      this.tellKeeper();
    });
    return started;
  }

  /** The `/tmp` of one execution environment. @throws when the host is closed */
  public createFolder(): string {
    return mkdtempSync(join(this.open(), '/'));
  }

  /** Kills every process, and waits until all are gone. */
  public async close(): Promise<void> {
    this.closed = true;
    await Promise.all([...this.running].map(async (process) => process.kill()));
    if (this.folder !== undefined) await removeFolder(this.folder);
    this.keeper?.stdin?.end();
    this.keeper = undefined;
  }

  /** @returns the folder that holds those of the environments; a short path, as sockets need it */
  private open(): string {
    if (this.closed) throw new Error('the Lambda host is closed');
    this.folder ??= mkdtempSync(resolve(tmpdir(), 'lambda-'));
    this.keeper ??= startKeeper(this.folder);
    return this.folder;
  }

  private tellKeeper(): void {
    this.keeper?.stdin?.write(`${[...this.running].flatMap(({ pid }) => pid ?? []).join(' ')}\n`);
  }
}

/** A function may leave what cannot be removed, such as a read-only folder. That fails no invocation. */
export async function removeFolder(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true }).catch(() => undefined);
}

function startKeeper(folder: string): ChildProcess {
  // A group of its own: an interrupt from the terminal must not end it before its work is done.
  // It gets no variables, because `TMOUT` would make it kill the children early.
  const options = { detached: true, env: {} };
  const args = ['-c', KEEPER, 'keeper', folder];
  const keeper = spawn('/bin/sh', args, { ...options, stdio: ['pipe', 'ignore', 'ignore'] });
  keeper.unref();
  if (keeper.stdin instanceof Socket) keeper.stdin.unref();
  // On a machine without a shell, only `close` ends the children.
  for (const emitter of [keeper, keeper.stdin]) emitter.on('error', () => undefined);
  return keeper;
}
