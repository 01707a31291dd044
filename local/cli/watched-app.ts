/** `deploy --watch`: synthesizes the app again whenever one of its files changes. */
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { getOperatingSystem } from '../operating-system';
import { Operation } from './arguments/command-line';
import { Io } from './output/screen';

/** How often files are polled. Containers and network drives do not send change notifications. */
const POLL_INTERVAL_MS = 500;

const STDERR = 2;

/** Modification times, by path. */
type Times = ReadonlyMap<string, number>;

export class WatchedApp {
  private readonly assembly: string;
  /** The paths that this command writes. */
  private readonly ignored: ReadonlySet<string>;
  private times: Times;
  /** The files that the app writes during synthesis, such as compiled code. */
  private generated: readonly string[] | undefined;

  constructor(
    { assembly, state = assembly, report = assembly }: Operation,
    private readonly io: Io,
  ) {
    this.assembly = assembly;
    const written = [assembly, state, `${state}.code`, `${state}.lock`, report];
    this.ignored = new Set(written.map((path) => resolve(path)));
    this.times = this.readTimes(process.cwd());
  }

  /** Resolves when a file has changed and the app has been synthesized successfully. */
  async nextSynthesis(): Promise<void> {
    do {
      this.io.stderr.write('\nWatching for changes. Press Ctrl+C to stop.\n');
      const file = await this.nextChange();
      this.io.stderr.write(`${relative(process.cwd(), file)} changed\n\n`);
    } while (!(await this.synthesize()));
  }

  private async nextChange(): Promise<string> {
    for (;;) {
      const before = this.times;
      this.times = this.readTimes(process.cwd());
      const [changed] = listChanges(before, this.times);
      if (changed !== undefined) return changed;
      await delay(POLL_INTERVAL_MS);
    }
  }

  /**
   * Runs `cdk synth`. Its standard output is shown too, because compilers print their errors there.
   *
   * @returns whether it succeeded
   */
  async synthesize(): Promise<boolean> {
    const args = ['cdk', 'synth', '--quiet', '--output', this.assembly];
    const [code] = await once(getOperatingSystem().spawnNpx(args, { stdio: ['ignore', STDERR, STDERR] }), 'close');
    const now = this.readTimes(process.cwd());
    // A file that is saved during a later synthesis still counts as changed, unless the app itself writes it.
    this.generated ??= listChanges(this.times, now);
    this.times = new Map([
      ...this.times,
      ...this.generated.map((file): [string, number] => [file, now.get(file) ?? 0]),
    ]);
    return code === 0;
  }

  /** Skips `node_modules` and hidden files. */
  private readTimes(folder: string): Times {
    const files = readdirSync(folder, { withFileTypes: true }).flatMap((entry): [string, number][] => {
      const path = join(folder, entry.name);
      if (entry.name === 'node_modules' || entry.name.startsWith('.') || this.ignored.has(path)) return [];
      if (entry.isDirectory()) return [...this.readTimes(path)];
      return [[path, statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0]];
    });
    return new Map(files);
  }
}

function listChanges(before: Times, after: Times): string[] {
  const files = new Set([...before.keys(), ...after.keys()]);
  return [...files].filter((file) => (before.get(file) ?? 0) !== (after.get(file) ?? 0));
}
