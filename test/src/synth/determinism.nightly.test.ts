import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';

const ROOT = path.join(__dirname, '..', '..', '..');
const folders: string[] = [];

/** Enough for two full syntheses in separate processes on a busy machine. */
const TIMEOUT_MS = 240_000;

afterAll(() => {
  for (const folder of folders) fs.rmSync(folder, { recursive: true, force: true });
});

/** A copy of the repository's parts that a synthesis needs, in a folder of its own. */
function aCheckout(name: string): string {
  const parent = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'checkout-')));
  folders.push(parent);
  const checkout = path.join(parent, name);
  fs.mkdirSync(path.join(checkout, 'test'), { recursive: true });
  for (const part of ['src', 'test/src/synth', 'assets', 'package.json', 'tsconfig.dev.json']) {
    fs.cpSync(path.join(ROOT, part), path.join(checkout, part), { recursive: true });
  }
  fs.symlinkSync(path.join(ROOT, 'node_modules'), path.join(checkout, 'node_modules'));
  return checkout;
}

/** Synthesizes the apps in a process of its own. */
function synthesize(checkout: string, cwd: string, environment: Record<string, string> = {}): string {
  const out = path.join(checkout, 'cdk.out');
  const tsx = path.join(ROOT, 'node_modules', '.bin', 'tsx');
  execFileSync(tsx, [path.join(checkout, 'test', 'src', 'synth', 'apps.ts'), out], {
    cwd,
    env: { ...process.env, ...environment },
    stdio: 'pipe',
  });
  return out;
}

/**
 * Reads every file under a folder, by relative path.
 *
 * It skips `*.metadata.json`, where the CDK records each construct's stack trace for its CLI.
 */
function readFiles(folder: string): Map<string, string> {
  const names = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.statSync(path.join(folder, name)).isFile() && !name.endsWith('.metadata.json'));
  return new Map(names.sort().map((name) => [name, fs.readFileSync(path.join(folder, name), 'latin1')]));
}

test(
  'two syntheses from different folders, working directories, users and times are equal, byte for byte',
  () => {
    const [first, second] = [aCheckout('a'), aCheckout('some where/else')];

    const one = readFiles(synthesize(first, first));
    const other = readFiles(synthesize(second, os.tmpdir(), { HOME: '/nowhere', TZ: 'Asia/Tokyo', LANG: 'C' }));

    const templates = [...one.keys()].filter((name) => name.endsWith('.template.json'));
    const names = [
      'AwsCalls',
      'Blueprint',
      'BucketEmptiers',
      'BucketFolders',
      'BucketObjects',
      'Defaults',
      'DeployTasks',
      'Everything',
      'InVpc',
      'LoggedStateMachines',
      'ManyPolling',
      'OneKey',
      'Polling',
      'Relay',
      'RelayInVpc',
      'Sns',
      'SnsInVpc',
      'SnsShared',
    ];
    expect(templates).toEqual(names.map((name) => `${name}.template.json`));
    expect([...other.keys()]).toEqual([...one.keys()]);
    expect([...one.keys()].filter((name) => one.get(name) !== other.get(name))).toEqual([]);
  },
  TIMEOUT_MS,
);
