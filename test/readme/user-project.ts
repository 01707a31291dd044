/**
 * A project as a user has it after `cdk init` and `npm install`, with the code that the documentation shows.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';

const ROOT = path.join(__dirname, '..', '..');
const PACKAGES = ['aws-cdk-lib', 'constructs', 'esbuild', 'zod', 'pg', '@types', '@jest'];

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export class UserProject {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'user-project-'));

  constructor() {
    mkdirSync(path.join(this.folder, 'node_modules'));
    this.install('cdk-custom-resource-kit', ROOT);
    for (const name of PACKAGES) this.install(name, path.join(ROOT, 'node_modules', name));
    this.write(
      'tsconfig.json',
      JSON.stringify({
        compilerOptions: {
          target: 'ES2022',
          module: 'node20',
          strict: true,
          skipLibCheck: true,
          types: ['node', 'jest'],
        },
      }),
    );
  }

  write(name: string, text: string): void {
    const file = path.join(this.folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }

  /** Runs a program of Node.js as a user does: not as a part of the test runner that runs this one. */
  async run(args: readonly string[], environment: Readonly<Record<string, string>> = {}): Promise<Ended> {
    const { NODE_OPTIONS: _options, NODE_TEST_CONTEXT: _context, ...env } = { ...process.env, ...environment };
    return new Promise((resolve) => {
      const child = execFile(process.execPath, args, { cwd: this.folder, env }, (_error, stdout, stderr) => {
        resolve({ status: child.exitCode, stdout, stderr });
      });
    });
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  private install(name: string, target: string): void {
    symlinkSync(target, path.join(this.folder, 'node_modules', name));
  }
}
