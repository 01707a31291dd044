/** Builds a user's project around a handler of the manual, and installs what it needs. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { Tool } from './tools';
import { nodeExecutable } from '../../runtimes/node-versions/node-versions';
import { aFolder, ROOT } from '../../src/support';
import { parseCodeBlocks } from '../readme/code-blocks';
import { type HandlerJobOptions, Job, ProviderHandler } from 'cdk-custom-resource-kit';

const MORE_PACKAGES = join(__dirname, 'more-packages');

/** `.ci/run --all` has only the packages in packages/, which are those of Knex. */
const isKnex = (handler: string): boolean => handler.startsWith('Knex');

export interface Project {
  readonly folder: string;
  readonly job: Job;
}

/** Installs a handler's tool, and returns the executable that runs it. */
export function install(handler: string): { readonly node?: string; readonly python?: string } {
  const run = (program: string, ...args: string[]) => execFileSync(program, args, { stdio: 'pipe' });
  if (isKnex(handler)) return { node: process.execPath };
  if (handler !== 'Django') {
    run(process.execPath, join(ROOT, 'scripts/install.mjs'), MORE_PACKAGES);
    // That of the default runtime. Kysely and MikroORM do not support Node.js 20.
    return { node: nodeExecutable(24) };
  }
  const python = join(MORE_PACKAGES, '.venv/bin/python');
  if (!existsSync(python)) run('python3', '-m', 'venv', join(MORE_PACKAGES, '.venv'));
  run(python, '-m', 'pip', 'install', 'boto3', '--requirement', join(MORE_PACKAGES, 'requirements.txt'));
  return { python };
}

/** Returns the code block whose first line is a comment with this title. */
export function readSample(title: string): string {
  const pages = ['migration-tools.md', 'database-migrations.md'].map((name) =>
    readFileSync(join(ROOT, 'docs/ready-made', name), 'utf8'),
  );
  const blocks = pages.flatMap(parseCodeBlocks);
  const found = blocks.find(({ code }) => ['//', '#'].some((mark) => code.startsWith(`${mark} ${title}\n`)));
  if (found === undefined) throw new Error(`The manual has no sample "${title}".`);
  return found.code;
}

/** Returns the folder of a project with this handler in `lib/migrate.ts`. tsx and esbuild come from the repository. */
export function createNodeProject(handler: string, files: Record<string, string>): string {
  const root = aFolder(moveTo('app', { 'lib/migrate.ts': readSample(`lib/migrate.ts, with ${handler}`), ...files }));
  const packages = isKnex(handler) ? join(__dirname, 'packages') : MORE_PACKAGES;
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'));
  symlinkSync(join(packages, 'node_modules'), join(root, 'app/node_modules'));
  return join(root, 'app');
}

export function createProject(tool: Tool, statements: readonly string[], options: HandlerJobOptions = {}): Project {
  const { handler, type, nodeModules, edit: [from, to] = ['', ''] } = tool;
  const migrations = { '.gitkeep': '', ...tool.render(statements) };
  if (handler === 'Django') return createDjangoProject(migrations, options);
  const folder = createNodeProject(handler, {
    'package.json': JSON.stringify({ type }),
    'lib/migrate.ts': readSample(`lib/migrate.ts, with ${handler}`).replace(from, to),
    ...tool.configuration,
    ...moveTo('lib/migrations', migrations),
  });
  const code = ProviderHandler.fromEntry(join(folder, 'lib/migrate.ts'), { files: ['migrations'], nodeModules });
  return { folder, job: Job.fromHandler(code, options) };
}

function createDjangoProject(migrations: Record<string, string>, options: HandlerJobOptions): Project {
  // An app of Django's own has migrations, which must not hide that `products` has none.
  const apps = 'INSTALLED_APPS = ["django.contrib.contenttypes", "products"]';
  const folder = aFolder({
    'migrate.py': readSample('migrate.py, with Django'),
    'requirements.txt': readFileSync(join(MORE_PACKAGES, 'requirements.txt'), 'utf8'),
    'shop/__init__.py': '',
    'shop/settings.py': readSample('shop/settings.py, with Django') + apps,
    'products/__init__.py': '',
    ...moveTo('products/migrations', migrations),
  });
  return { folder, job: Job.fromHandler(ProviderHandler.fromPython(join(folder, 'migrate.py')), options) };
}

function moveTo(folder: string, files: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(files).map(([name, contents]) => [`${folder}/${name}`, contents]));
}
