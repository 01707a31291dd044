/**
 * Installs a package that Lambda provides and this machine lacks in the user's cache, if the user agrees.
 *
 * Each package has its own folder, which appears by one rename and never changes. So neither a second command nor an
 * interrupted one needs a lock. The release depends on the version of Node.js or Python, and so does the folder.
 */
import { existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { describeFailure, installWithNpm, installWithPip } from './package-managers';
import { BOTO3 } from '../../lambda/runtimes/missing-packages';
import { SdkCache } from '../../lambda/runtimes/sdk-cache';
import { isYes } from '../output/question';
import { Io, Screen } from '../output/screen';
import { withTemporaryFolder } from '../temporary-app';

/** The name comes from a function's error, and becomes part of a command. Only AWS can publish these. */
const FROM_AWS = /^(?:@aws-sdk\/[a-z0-9-]+|aws-sdk)$/;

type Download = (folder: string) => Promise<void>;

export class SdkInstaller implements SdkCache {
  public readonly nodeFolders: string[];
  private readonly root = locateCache();
  private readonly nodeRoot = join(this.root, `node${parseInt(process.versions.node)}`);
  /** The interpreters that run functions, by the folder of their boto3. */
  private readonly pythons = new Map<string, string>();
  /** Whether each folder is new. Functions already had the others, so it would not help to repeat a request. */
  private readonly results = new Map<string, Promise<boolean>>();
  private unfinished = 0;
  private consent: Promise<boolean> | undefined;

  constructor(
    private readonly command: Readonly<Record<'installsSdk' | 'json', boolean>>,
    private readonly io: Io,
    private readonly screen: Screen,
  ) {
    const names = existsSync(this.nodeRoot) ? readdirSync(this.nodeRoot).sort() : [];
    this.nodeFolders = names.map((name) => join(this.nodeRoot, name));
    for (const folder of this.nodeFolders) this.results.set(folder, Promise.resolve(false));
  }

  /** Whether a request waits for the user's reply, or for a download. */
  get isBusy(): boolean {
    return this.unfinished > 0;
  }

  addPython(executable: string, minorVersion: number): string {
    const folder = join(this.root, `python3.${minorVersion}`, BOTO3);
    if (!this.pythons.has(folder) && existsSync(folder)) this.results.set(folder, Promise.resolve(false));
    this.pythons.set(folder, executable);
    return folder;
  }

  async install(name: string): Promise<boolean> {
    if (name === BOTO3) return this.installBoto3();
    if (!FROM_AWS.test(name)) return false;
    const folder = join(this.nodeRoot, name.replace('/', '+'));
    const isNew = await this.installOnce(name, folder, async (draft) => installWithNpm(name, draft));
    if (isNew && !this.nodeFolders.includes(folder)) this.nodeFolders.push(folder);
    return isNew;
  }

  /** The error does not show which interpreter lacks it. Most apps use only one. */
  private async installBoto3(): Promise<boolean> {
    const installations = [...this.pythons].map(async ([folder, python]) =>
      this.installOnce(BOTO3, folder, async (draft) => installWithPip(python, BOTO3, draft)),
    );
    return (await Promise.all(installations)).includes(true);
  }

  private async installOnce(name: string, folder: string, download: Download): Promise<boolean> {
    const result = this.results.get(folder) ?? this.fill(name, folder, download);
    this.results.set(folder, result);
    this.unfinished += 1;
    return result.finally(() => (this.unfinished -= 1));
  }

  private async fill(name: string, folder: string, download: Download): Promise<boolean> {
    this.consent ??= this.ask(name);
    if (!(await this.consent)) return false;

    this.report(`Installing ${name} in ${this.root}`);
    try {
      mkdirSync(dirname(folder), { recursive: true });
      const prefix = join(this.root, 'partial-');
      await withTemporaryFolder(async (draft) => {
        await download(draft);
        renameSync(draft, folder);
      }, prefix);
    } catch (error) {
      // Another command may have been faster.
      if (!existsSync(folder)) this.report(`Cannot install ${name}: ${describeFailure(error)}`);
    }

    return existsSync(folder);
  }

  private async ask(name: string): Promise<boolean> {
    const { installsSdk, json } = this.command;
    const { ask } = this.io;
    if (installsSdk) return true;
    // A program reads the records of --json, and would not see the question.
    if (json || ask === undefined) return false;

    const question =
      `A function needs ${name}, which Lambda provides. Your project will not be changed.\n` +
      `Install it, and any other part of the AWS SDK that is needed, in ${this.root}? [y/N] `;

    const interrupted = new AbortController();
    const interrupt = (): void => interrupted.abort();
    process.once('SIGINT', interrupt);
    const reply = await this.screen.holdWhile(async () => ask(question, interrupted.signal));
    process.off('SIGINT', interrupt);

    return isYes(reply);
  }

  private report(message: string): void {
    // With --json, stdout holds only records.
    (this.command.json ? this.io.stderr : this.screen).write(`${message}\n`);
  }
}

/** @see https://specifications.freedesktop.org/basedir-spec/latest/ */
function locateCache(): string {
  const caches = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  return resolve(caches, 'cdk-custom-resource-kit', 'sdk');
}
