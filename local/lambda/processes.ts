/**
 * Owns the child processes of one host: they are started here, and end here, however this process ends.
 *
 * A frozen child cannot notice that its parent is gone, and SIGKILL leaves the parent no time: a tiny shell
 * keeps the list of children on a pipe and kills them when the pipe closes.
 */
import { ChildProcess, spawn } from 'node:child_process';
import { Socket } from 'node:net';
import { FunctionProcess, ProcessSettings } from './function-process';

/** Each line is the whole list; the end of the input is the end of the parent. */
const KEEPER = `trap '' INT TERM HUP
pids=
while read -r line; do pids=$line; done
for pid in $pids; do kill -s KILL -- "-$pid"; done`;

export class Processes {
  private readonly running = new Set<FunctionProcess>();
  private keeper: ChildProcess | undefined;
  private closed = false;

  /** @throws when the host is closed: nothing starts any more */
  public start(settings: ProcessSettings): FunctionProcess {
    if (this.closed) throw new Error('the Lambda host is closed');
    this.keeper ??= startKeeper();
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

  /** Kills every process, and waits until all are gone. */
  public async close(): Promise<void> {
    this.closed = true;
    await Promise.all([...this.running].map(async (process) => process.kill()));
    this.keeper?.stdin?.end();
    this.keeper = undefined;
  }

  private tellKeeper(): void {
    this.keeper?.stdin?.write(`${[...this.running].flatMap(({ pid }) => pid ?? []).join(' ')}\n`);
  }
}

function startKeeper(): ChildProcess {
  // A group of its own: an interrupt from the terminal must not end it before its work is done.
  // It gets no variables, because `TMOUT` would make it kill the children early.
  const options = { detached: true, env: {} };
  const keeper = spawn('/bin/sh', ['-c', KEEPER], { ...options, stdio: ['pipe', 'ignore', 'ignore'] });
  keeper.unref();
  if (keeper.stdin instanceof Socket) keeper.stdin.unref();
  // On a machine without a shell, only `close` ends the children.
  for (const emitter of [keeper, keeper.stdin]) emitter.on('error', () => undefined);
  return keeper;
}
