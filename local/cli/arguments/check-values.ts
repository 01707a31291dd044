/** What the values of options must look like. */
import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import { UsageError } from '../usage-error';

/** @param got what stands in the place of it */
function refuse(option: string, why: string, got?: string): never {
  throw new UsageError(`--${option}: ${why}${got === undefined ? '' : `, got ${JSON.stringify(got)}`}`);
}

/** `NAME=VALUE`, any number of times; the value may be empty and may hold "=". */
export function pairs(
  option: string,
  texts: readonly string[],
  name: RegExp,
  wanted: string,
): Readonly<Record<string, string>> {
  const found = new Map<string, string>();
  for (const text of texts) {
    const at = text.indexOf('=');
    // What stands behind the "=" may be a secret: it is not repeated.
    if (at === -1) refuse(option, 'expected NAME=VALUE, got no "="; an empty value is written NAME=');
    const key = text.slice(0, at);
    if (!name.test(key)) refuse(option, `expected a name of ${wanted}`, key);
    if (found.has(key)) refuse(option, `${key} is given twice, give it once`);
    found.set(key, text.slice(at + 1));
  }
  return Object.fromEntries(found);
}

/**
 * Logical ids; that of a resource in a nested stack begins with the nested stack's name and a dot.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_ContinueUpdateRollback.html
 */
export function logicalIds(option: string, texts: readonly string[]): readonly string[] {
  const unfit = texts.find((text) => !/^([A-Za-z][A-Za-z0-9-]*\.)?[A-Za-z0-9]+$/.test(text));
  if (unfit === undefined) return texts;
  const wanted = 'logical ids, which are letters and digits, with spaces between them';
  return refuse(option, `expected ${wanted}`, unfit);
}

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/parameters-section-structure.html */
export function parameters(texts: readonly string[]): Readonly<Record<string, string>> {
  return pairs('parameters', texts, /^[A-Za-z0-9]+$/, 'letters and digits');
}

/**
 * Variables that only Lambda sets: a function never sees another value.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html
 */
const RESERVED = /^(_HANDLER|LAMBDA_TASK_ROOT|LAMBDA_RUNTIME_DIR|AWS_LAMBDA_.*|AWS_EXECUTION_ENV)$/;

/** Variables of functions; `--endpoint` is one of them. */
export function environment(texts: readonly string[], endpoint?: string): Readonly<Record<string, string>> {
  const given = pairs('env', texts, /^[A-Za-z_][A-Za-z0-9_]*$/, 'letters, digits and _');
  const reserved = Object.keys(given).find((name) => RESERVED.test(name));
  if (reserved !== undefined) refuse('env', `${reserved} is set by Lambda and cannot be given`);
  if (endpoint === undefined) return given;
  if (given.AWS_ENDPOINT_URL !== undefined) {
    refuse('endpoint', '--env gives AWS_ENDPOINT_URL as well, give one of them');
  }
  if (!URL.canParse(endpoint) || !/^https?:$/.test(new URL(endpoint).protocol)) {
    refuse('endpoint', 'expected a URL that starts with http:// or https://', endpoint);
  }
  return { ...given, AWS_ENDPOINT_URL: endpoint };
}

export function region(name: string | undefined): string | undefined {
  if (name === undefined || /^[a-z]{2}(-[a-z]+)+-\d+$/.test(name)) return name;
  return refuse('region', 'expected a name such as eu-west-1', name);
}

export function account(id: string | undefined): string | undefined {
  if (id === undefined || /^\d{12}$/.test(id)) return id;
  return refuse('account', 'expected 12 digits', id);
}

/** A timeout in seconds, of the same range as a `ServiceTimeout`. */
export function timeout(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const seconds = Number(text);
  if (Number.isInteger(seconds) && seconds >= 1 && seconds <= 3600) return seconds;
  return refuse('timeout', 'expected whole seconds from 1 to 3600', text);
}

/** What runs functions, and what it says to `--version`. */
const LANGUAGES = {
  node: { name: 'Node.js', version: /^v\d+\./ },
  python: { name: 'Python', version: /^Python 3\./ },
} as const;

/** Runs it once: a path that is wrong would otherwise fail each function, one after the other. */
export function executable(option: keyof typeof LANGUAGES, path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  const { name, version } = LANGUAGES[option];
  const { error, stdout } = spawnSync(path, ['--version'], { encoding: 'utf8' });
  if (error === undefined && version.test(stdout)) return path;
  const why = error === undefined ? `does not answer --version as ${name} does` : 'cannot be run';
  const got = `got ${JSON.stringify(path)}, which ${why}`;
  const message = `--${option}: expected the path of a ${name} executable, ${got}`;
  throw new UsageError(message, undefined, { cause: error });
}

export function report(path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  if (extname(path).toLowerCase() !== '.html') refuse('report', 'expected a file that ends in .html', path);
  return fileToWrite('report', path);
}

/** Checks the folder before an operation, so that its result is not lost afterwards. */
export function fileToWrite(option: string, path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  const folder = dirname(resolve(path));
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return path;
  return refuse(option, `there is no folder ${JSON.stringify(folder)}; make it first`);
}
