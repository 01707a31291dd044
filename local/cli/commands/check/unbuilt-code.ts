/** Recognizes a failure that may only come from running a function's source folder, which no build has completed. */
import { existsSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { Obstacle } from '../../../check/model/result';
import { FunctionDefinition } from '../../../lambda/function-definition';
import { findMissingPackage } from '../../../lambda/runtimes/missing-packages';

/** The errors of Python, CommonJS and ES modules. A path is no package. */
const MISSING_PACKAGE = /(?:No module named|Cannot find (?:module|package)) '([\w@][^':]*)'/;

/** A build may add files, or install other versions than this machine has. */
const FAILED_IMPORT = /Runtime\.ImportModuleError|Unable to import module|Cannot find module|cannot import name/;

/** The CDK's bundling can run any command, such as a compiler. Without a `BuildMethod`, SAM only adds packages. */
const NOT_COMPILED = /Runtime\.(?:UserCodeSyntaxError|HandlerNotFound)/;

/**
 * @param steps the requests that the report would show
 * @param handlers the functions that have received them
 */
export function findBuildObstacle(
  steps: readonly string[],
  handlers: readonly FunctionDefinition[],
  isTemplate: boolean,
): Obstacle | undefined {
  const handler = handlers.find(({ isUnbuilt }) => isUnbuilt);
  const lacksBuild = (step: string): boolean =>
    MISSING_PACKAGE.test(step) || FAILED_IMPORT.test(step) || (!isTemplate && NOT_COMPILED.test(step));
  // The AWS SDK has its own remedy.
  const step = steps.find((candidate) => lacksBuild(candidate) && findMissingPackage(candidate) === undefined);
  if (handler === undefined || step === undefined) return undefined;

  const [, name] = MISSING_PACKAGE.exec(step) ?? [];
  const what = name === undefined ? 'its code' : `"${name}"`;
  const problem = `The handler cannot load ${what} on this machine, where its folder runs without a build.`;
  const install = describeInstallation(handler);
  const fix =
    name === undefined ? `Correct the import, or if the code needs a build, run that first. ${install}` : install;
  return { steps: [step], problem, fix };
}

function describeInstallation({ codePath, runtime }: FunctionDefinition): string {
  const isPython = runtime.startsWith('python');
  const manifest = join(codePath, isPython ? 'requirements.txt' : 'package.json');
  const command = isPython
    ? `In a virtual environment, run: pip install -r ${formatPath(manifest)}`
    : `Run: npm install --prefix ${formatPath(codePath)}`;

  const place = existsSync(manifest) ? formatPath(manifest) : `a new ${formatPath(manifest)}`;
  return `List any package that it needs in ${place}, and install it. ${command}`;
}

function formatPath(path: string): string {
  const nearby = relative('.', path) || '.';
  const shown = nearby.startsWith('..') || isAbsolute(nearby) ? path : nearby;
  return /[^\w./-]/.test(shown) ? `"${shown}"` : shown;
}
