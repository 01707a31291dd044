/** `deploy --watch`: synthesizes the app again whenever one of its files changes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Operation } from './arguments/command-line';
import { Io } from './output/screen';

/** Files are looked at this often, because containers and network drives send no notice of changes. */
const LOOK_MS = 500;

const STDERR = 2;

/** Files, with the time of their last change. */
type Times = ReadonlyMap<string, number>;

export class WatchedApp {
  private readonly assembly: string;
  /** What this command itself writes. */
  private readonly ignored: ReadonlySet<string>;
  private times: Times;
  /** What the app writes when it is synthesized, such as compiled code. */
  private generated: readonly string[] | undefined;

  constructor(
    { assembly, state = assembly, report = assembly }: Operation,
    private readonly io: Io,
  ) {
    this.assembly = assembly;
    const written = [assembly, state, `${state}.code`, `${state}.lock`, report];
    this.ignored = new Set(written.map((path) => resolve(path)));
    this.times = this.timesIn(process.cwd());
  }

  /** Resolves when a file has changed and the app was synthesized without an error. */
  async nextSynthesis(): Promise<void> {
    do {
      this.io.stderr.write('\nwaiting for a change of the app; Ctrl+C ends\n');
      const file = await this.nextChange();
      this.io.stderr.write(`${relative(process.cwd(), file)} changed\n\n`);
    } while (!(await this.synthesize()));
  }

  private async nextChange(): Promise<string> {
    for (;;) {
      const before = this.times;
      this.times = this.timesIn(process.cwd());
      const [changed] = changesBetween(before, this.times);
      if (changed !== undefined) return changed;
      await delay(LOOK_MS);
    }
  }

  /** @returns whether it went well; compilers tell their errors on the standard output */
  async synthesize(): Promise<boolean> {
    const words = ['cdk', 'synth', '--quiet', '--output', this.assembly];
    const [code] = await once(spawn('npx', words, { stdio: ['ignore', STDERR, STDERR] }), 'close');
    const now = this.timesIn(process.cwd());
    // A file that is saved during a later synthesis still counts as changed; what the app writes does not.
    this.generated ??= changesBetween(this.times, now);
    this.times = new Map([
      ...this.times,
      ...this.generated.map((file): [string, number] => [file, now.get(file) ?? 0]),
    ]);
    return code === 0;
  }

  /** Without dependencies and hidden files. */
  private timesIn(folder: string): Times {
    const files = readdirSync(folder, { withFileTypes: true }).flatMap((entry): [string, number][] => {
      const path = join(folder, entry.name);
      if (entry.name === 'node_modules' || entry.name.startsWith('.') || this.ignored.has(path)) return [];
      if (entry.isDirectory()) return [...this.timesIn(path)];
      return [[path, statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0]];
    });
    return new Map(files);
  }
}

function changesBetween(before: Times, after: Times): string[] {
  const files = new Set([...before.keys(), ...after.keys()]);
  return [...files].filter((file) => (before.get(file) ?? 0) !== (after.get(file) ?? 0));
}
