/**
 * The upgrade of a Python app that uses `define_construct` sends no request: its custom resources are
 * those of each earlier version in `deployed`. `play.ts store VERSION` adds the built one's.
 */
import { deepStrictEqual } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');
const TEMPLATE = 'Released.template.json';
/** run.sh copies this folder to dist/released. */
const WHEELS = path.join(__dirname, '../../python');
/** The app behind each stored file. */
const APPS = { 'resources.json': 'app.py', 'spellings.json': 'spellings.py' };

const locateAssembly = (app: string): string => path.join(__dirname, `${app}.out`);
const readJson = (...names: string[]) => JSON.parse(readFileSync(path.join(...names), 'utf8'));

function run(program: string, ...words: string[]): void {
  execFileSync(program, words, { cwd: __dirname, stdio: 'inherit' });
}

function installWheels(): void {
  const names = readdirSync(WHEELS).filter((name) => name.endsWith('.whl'));
  const wheels = names.map((name) => path.join(WHEELS, name));
  const options = ['--quiet', '--disable-pip-version-check', '--no-compile'];

  run('python3', '-m', 'venv', '.venv');
  run('.venv/bin/pip', 'install', ...options, '--requirement', 'requirements.txt', ...wheels);
}

/** Omits `DependsOn`, whose change sends no request. */
function synthCustomResources(app: string): object {
  run('env', `CDK_OUTDIR=${locateAssembly(app)}`, '.venv/bin/python', app);

  const { Resources } = readJson(locateAssembly(app), TEMPLATE);
  const all = Object.entries<{ Type: string; DependsOn?: string[] }>(Resources);
  const custom = all.filter(([, { Type }]) => Type.startsWith('Custom::'));
  return Object.fromEntries(custom.map(([id, { DependsOn, ...resource }]) => [id, resource]));
}

/** Deploys the stored resources of spellings.py, and then the app. Its parameter is a property of `Nested`. */
async function play(version: string): Promise<void> {
  const assembly = locateAssembly('spellings.py');
  const stored = `${assembly}-${version}`;
  const template = readJson(assembly, TEMPLATE);
  Object.assign(template.Resources, readJson(DEPLOYED, version, 'spellings.json'));
  cpSync(assembly, stored, { recursive: true });
  writeFileSync(path.join(stored, TEMPLATE), JSON.stringify(template));

  const cloudFormation = new LocalCloudFormation(stored, { pauseScale: 0.01 });
  const deploy = async (Name: string, forceRollback = false) => {
    const { status, events } = await cloudFormation.deploy(undefined, {
      assembly,
      parameters: { Name },
      forceRollback,
    });
    const requested = events.filter(({ type }) => type.startsWith('Custom::')).map(({ logicalId }) => logicalId);
    return [status, ...new Set(requested)];
  };

  try {
    succeeded(await cloudFormation.deploy(undefined, { parameters: { Name: 'blue' } }));
    deepStrictEqual(await deploy('green', true), ['UPDATE_ROLLBACK_COMPLETE', 'Nested']);
    deepStrictEqual(await deploy('green'), ['UPDATE_COMPLETE', 'Nested']);
    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }
}

async function main([command, version = '']: string[]): Promise<void> {
  installWheels();
  const resources = new Map(Object.entries(APPS).map(([file, app]) => [file, synthCustomResources(app)]));

  if (command === 'store') {
    mkdirSync(path.join(DEPLOYED, version), { recursive: true });
    for (const [file, built] of resources) {
      writeFileSync(path.join(DEPLOYED, version, file), `${JSON.stringify(built, undefined, 1)}\n`);
    }
  }

  for (const name of readdirSync(DEPLOYED)) {
    for (const [file, built] of resources) deepStrictEqual(built, readJson(DEPLOYED, name, file));
    await play(name);
    console.log(`python-app ${name} | each resource keeps its properties`);
  }
}

void main(process.argv.slice(2));
