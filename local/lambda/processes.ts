/**
 * Owns a host's child processes and their temporary folders, and cleans them up however this process exits.
 *
 * A frozen child cannot notice that its parent is gone, and SIGKILL gives the parent no time to clean up. So a small
 * program, the watchdog, reads the list of children from a pipe and kills them when the pipe closes.
 */
import { ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { FunctionProcess, ProcessSettings } from './function-process';
import { getOperatingSystem } from '../operating-system';

export class Processes {
  private readonly running = new Set<FunctionProcess>();
  private watchdog: ChildProcess | undefined;
  private folder: string | undefined;
  private closed = false;

  /** @throws if the host is closed */
  public start(settings: ProcessSettings): FunctionProcess {
    this.open();
    const started = new FunctionProcess(settings);
    this.running.add(started);
    this.updateWatchdog();

    void started.ended.then(() => {
      // The PID may now be reused by another process.
      this.running.delete(started);
      this.updateWatchdog();
    });
    return started;
  }

  /**
   * Creates a folder that lasts no longer than the host, such as the `/tmp` of an execution environment.
   *
   * @throws if the host is closed
   */
  public createFolder(): string {
    return mkdtempSync(join(this.open(), '/'));
  }

  /** Kills every process, and waits until all are gone. */
  public async close(): Promise<void> {
    this.closed = true;
    await Promise.all([...this.running].map(async (process) => process.kill()));
    if (this.folder !== undefined) await removeFolder(this.folder);
    this.watchdog?.stdin?.end();
    this.watchdog = undefined;
  }

  /** @returns the parent of the environments' folders. Its path is short, because socket paths have a length limit. */
  private open(): string {
    if (this.closed) throw new Error('The Lambda host is closed.');
    this.folder ??= mkdtempSync(resolve(tmpdir(), 'lambda-'));
    this.watchdog ??= startWatchdog(this.folder);
    return this.folder;
  }

  private updateWatchdog(): void {
    this.watchdog?.stdin?.write(`${[...this.running].flatMap(({ pid }) => pid ?? []).join(' ')}\n`);
  }
}

/** Ignores errors. A function may leave files that cannot be removed, and that must not fail an invocation. */
export async function removeFolder(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true }).catch(() => undefined);
}

function startWatchdog(folder: string): ChildProcess {
  // The watchdog has its own process group, so that Ctrl+C does not stop it before it has cleaned up. It gets no
  // environment variables, because `TMOUT` would make it kill the children early.
  // Windows cannot remove the working directory of a process, so it does not keep the project's.
  const options = { detached: true, env: {}, cwd: dirname(folder) };
  const { command, args } = getOperatingSystem().watchdog;
  const watchdog = spawn(command, [...args, folder], { ...options, stdio: ['pipe', 'ignore', 'ignore'] });

  watchdog.unref();
  if (watchdog.stdin instanceof Socket) watchdog.stdin.unref();
  // On a machine without a shell, only `close` ends the children.
  for (const emitter of [watchdog, watchdog.stdin]) emitter.on('error', () => undefined);
  return watchdog;
}
