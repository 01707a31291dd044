/**
 * Leads a debugger from the copy of a function's code to the author's files.
 *
 * An asset is the same on every machine, so its maps have relative paths. Depending on the bundler and its options,
 * they start at the handler's package, at its folder or at the asset, and nothing records which. So each file is looked
 * up in the project, and the copy gets a map with absolute paths.
 *
 * @see https://tc39.es/ecma426/
 */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { unescape } from 'node:querystring';
import { pathToFileURL } from 'node:url';
import { ProjectFiles } from './project-files';
import { toRecord, tryParseJson } from '../../shared/json';
import { listFiles } from '../../shared/list-files';

const INLINE_MAP = /^\/\/# sourceMappingURL=data:.*;base64,(.*)$/m;

/** A package, or code that esbuild has generated. If this package is linked, it is not under `node_modules`. */
const NOT_THE_AUTHORS = /(?:^|\/)(?:node_modules\/|<|assets\/\w+\/index\.mjs$)/;

/** A JavaScript file that has a source map. */
export interface MappedFile {
  /** The path within the asset. */
  readonly name: string;
  readonly code: string;
  readonly map: Readonly<Record<string, unknown>>;
  readonly sources: readonly Source[];
}

interface Source {
  readonly path: string;
  /** The file as it was bundled, if the map includes it. */
  readonly content: string | undefined;
}

/** Searches the whole asset, because its handler may only load the bundle, as that of a job with a database does. */
export function listMappedFiles(codePath: string): readonly MappedFile[] {
  return listFiles(codePath)
    .filter((name) => /\.[cm]?js$/.test(name) && !NOT_THE_AUTHORS.test(name))
    .map((name) => readMappedFile(codePath, name))
    .filter(({ sources }) => sources.some(({ path }) => !NOT_THE_AUTHORS.test(path)));
}

function readMappedFile(codePath: string, name: string): MappedFile {
  const file = join(codePath, name);
  const code = readFileSync(file, 'utf8');
  const [, inline = ''] = INLINE_MAP.exec(code) ?? [];
  const json = existsSync(`${file}.map`) ? readFileSync(`${file}.map`) : Buffer.from(inline, 'base64');
  const map = toRecord(tryParseJson(json.toString()));

  const contents = toList(map.sourcesContent);
  const sources = toList(map.sources).map((path, index) => {
    const content = contents[index];
    return { path: unescape(String(path)), content: typeof content === 'string' ? content : undefined };
  });
  return { name, code, map, sources };
}

function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export class SourceLinker {
  public constructor(private readonly warn: (message: string) => void) {}

  /** @param taskRoot the copy of `codePath` that the function runs in */
  public link(files: readonly MappedFile[], codePath: string, taskRoot: string): void {
    if (taskRoot === codePath) return;

    const project = new ProjectFiles(process.cwd());
    for (const { name, code, map, sources } of files) {
      const bundledAtMs = statSync(join(codePath, name)).mtimeMs;
      const located = sources.map((source) => this.locate(source, project, bundledAtMs));
      const linked = {
        ...map,
        sourceRoot: undefined,
        sources: located.map(({ path }) => path),
        sourcesContent: located.map(({ content }) => content ?? null),
      };

      const url = `data:application/json;base64,${Buffer.from(JSON.stringify(linked)).toString('base64')}`;
      // If the code has such a comment already, V8 uses the last one.
      writeFileSync(join(taskRoot, name), `${code}\n//# sourceMappingURL=${url}\n`);
    }
  }

  private locate(source: Source, project: ProjectFiles, bundledAtMs: number): Source {
    if (NOT_THE_AUTHORS.test(source.path)) return source;

    const file = project.find(source.path, source.content);
    if (file === undefined) {
      const fix = 'If it is yours, run this command in the folder that the path is relative to.';
      this.warn(`Breakpoints in "${source.path}" do not work, because no single file matches that path. ${fix}`);
      return source;
    }

    const current = readFileSync(file, 'utf8');
    // If only comments or types have changed, the asset has the same hash, so the CDK keeps it with its old map.
    const hasChanged = source.content === undefined ? statSync(file).mtimeMs > bundledAtMs : source.content !== current;
    if (hasChanged) {
      this.warn(
        `${relative(process.cwd(), file)} has changed since this code was bundled, so breakpoints may be on other ` +
          'lines. Unless the older code should run, delete cdk.out and run cdk synth.',
      );
    }

    // Chrome's DevTools cannot read local files.
    return { path: pathToFileURL(file).href, content: source.content ?? current };
  }
}
