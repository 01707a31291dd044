/**
 * A Python app that uses `define_construct` keeps working, and its upgrade sends no request: its custom resources are
 * those of each earlier version in `deployed`. `play.ts store VERSION` adds the built one's.
 */
import { deepStrictEqual } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';

const DEPLOYED = path.join(__dirname, 'deployed');
const ASSEMBLY = path.join(__dirname, 'assembly');
/** run.sh copies this folder to dist/released. */
const WHEELS = path.join(__dirname, '../../python');

function run(program: string, ...words: string[]): void {
  execFileSync(program, words, { cwd: __dirname, env: { ...process.env, CDK_OUTDIR: ASSEMBLY }, stdio: 'inherit' });
}

function installWheels(): void {
  const names = readdirSync(WHEELS).filter((name) => name.endsWith('.whl'));
  const wheels = names.map((name) => path.join(WHEELS, name));
  const options = ['--quiet', '--disable-pip-version-check', '--no-compile'];

  run('python3', '-m', 'venv', '.venv');
  run('.venv/bin/pip', 'install', ...options, '--requirement', 'requirements.txt', ...wheels);
}

/** Omits `DependsOn`, whose change sends no request. */
function readCustomResources(): object {
  const { Resources } = JSON.parse(readFileSync(path.join(ASSEMBLY, 'Released.template.json'), 'utf8'));
  const all = Object.entries<{ Type: string; DependsOn?: string[] }>(Resources);
  const custom = all.filter(([, { Type }]) => Type.startsWith('Custom::'));
  return Object.fromEntries(custom.map(([id, { DependsOn, ...resource }]) => [id, resource]));
}

installWheels();
run('.venv/bin/python', 'app.py');
const resources = readCustomResources();

const [command, version = ''] = process.argv.slice(2);
if (command === 'store') {
  mkdirSync(path.join(DEPLOYED, version), { recursive: true });
  writeFileSync(path.join(DEPLOYED, version, 'resources.json'), `${JSON.stringify(resources, undefined, 1)}\n`);
}

for (const name of readdirSync(DEPLOYED)) {
  deepStrictEqual(resources, JSON.parse(readFileSync(path.join(DEPLOYED, name, 'resources.json'), 'utf8')));
  console.log(`python-app ${name} | each resource keeps its properties`);
}
