/** Bundles a file from `works/` so that each call of the author's code writes a line to the log. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { RAN } from './scenario';

const WORKS = join(__dirname, 'works');

/** An ES module that exports the counted `work`, to be resolved from `works/`. */
export function buildCountedWork(work: string): {
  readonly contents: string;
  readonly resolveDir: string;
  readonly loader: 'ts';
} {
  const contents = `
    import { work as uncounted } from './${work}';
    export const work = (request) => {
      process.stdout.write(${JSON.stringify(`${RAN} `)} + (request.pending === undefined ? request.requestType : 'poll') + '\\n');
      return uncounted(request);
    };`;
  return { contents, resolveDir: WORKS, loader: 'ts' };
}

/** Writes the counted `work` as a CommonJS module. */
export async function writeWorkModule(work: string, outfile: string): Promise<void> {
  await build({
    stdin: buildCountedWork(work),
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    format: 'cjs',
  });
}
