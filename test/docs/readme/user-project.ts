/** A project in the state after `cdk init` and `npm install`, for the code samples of the manual. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';

const ROOT = path.join(__dirname, '..', '..', '..');
const PACKAGES = ['aws-cdk-lib', 'constructs', 'esbuild', 'zod', 'pg', '@aws-sdk', '@types', '@jest'];

export interface ProcessResult {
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

  write(name: string, content: string): void {
    const file = path.join(this.folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, content);
  }

  /** Runs Node.js as a user would, without the options of the current test runner. */
  async run(args: readonly string[], environment: Readonly<Record<string, string>> = {}): Promise<ProcessResult> {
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
