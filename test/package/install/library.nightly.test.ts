/** An app installs a library that bundles this package, beside its own copy. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { LocalCloudFormation } from '../../../local';
import { HttpService, type ServiceRequest, type ServiceResponse } from '../../support/fakes/http-service';
import { SecretStore } from '../../support/fakes/secret-store';

const ROOT = join(__dirname, '..', '..', '..');

class SecretsManager extends HttpService {
  readonly store = new SecretStore();

  protected respond({ headers, body }: ServiceRequest): ServiceResponse {
    return this.store.respond(String(headers['x-amz-target']).replace('secretsmanager.', ''), body);
  }
}

const folder = mkdtempSync(join(tmpdir(), 'library-'));
const app = join(folder, 'app');
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the path of the tarball. */
function pack(cwd: string): string {
  const args = ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder];
  const name = execFileSync('npm', args, { cwd, encoding: 'utf8' });
  return join(folder, name.trim());
}

/** Creates a project from library/, installs without a registry, and bundles the handler with the project's own copy. */
function createProject(cwd: string, name: string, install: readonly string[]): void {
  cpSync(join(__dirname, 'library'), cwd, { recursive: true });
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ name, version: '1.0.0', main: 'index.cjs' }));
  execFileSync('npm', ['install', '--offline', '--legacy-peer-deps', '--no-audit', '--loglevel=error', ...install], {
    cwd,
  });
  const options = { absWorkingDir: cwd, bundle: true, platform: 'node' } as const;
  buildSync({ ...options, entryPoints: ['handler.cjs'], outfile: 'assets/index.js' });
}

beforeAll(() => {
  const tarball = pack(ROOT);
  const library = join(folder, 'library');
  createProject(library, 'library', ['--save-bundle', tarball]);
  createProject(app, 'app', [tarball, pack(library)]);
  rmSync(library, { recursive: true });
  for (const name of ['aws-cdk-lib', 'constructs', '@aws-sdk']) {
    symlinkSync(join(ROOT, 'node_modules', name), join(app, 'node_modules', name));
  }
  execFileSync(process.execPath, ['app.cjs'], { cwd: app, stdio: 'pipe' });
}, 180_000);

test.each(['AppFirst', 'LibraryFirst'])(
  'the resources of both copies deploy in the stack %s, and a crash in either provider gets a response',
  async (stack) => {
    const secrets = await new SecretsManager().start();
    const cloudFormation = new LocalCloudFormation(join(app, 'Nobody.out'), {
      longestWaitSeconds: 30,
      lambda: { environment: { AWS_ENDPOINT_URL_SECRETS_MANAGER: secrets.url } },
    });
    try {
      expect(await cloudFormation.deploy(stack)).toMatchObject({ status: 'CREATE_COMPLETE' });
      expect([...secrets.store.values.keys()].sort()).toEqual([`${stack}-App`, `${stack}-Library`]);

      for (const owner of ['App', 'Library']) {
        // Only the responder can report the signal. Without a response, the reason would be the timeout.
        expect(await cloudFormation.deploy(stack, { assembly: join(app, `${owner}.out`) })).toMatchObject({
          status: 'UPDATE_ROLLBACK_COMPLETE',
          reason: expect.stringMatching(new RegExp(`signal: killed.*ResourceProvider${owner}`)),
        });
      }

      expect(await cloudFormation.destroy(stack)).toMatchObject({ status: 'DELETE_COMPLETE' });
      expect(secrets.store.values.size).toBe(0);
    } finally {
      await cloudFormation.close();
      await secrets.close();
    }
  },
  180_000,
);
