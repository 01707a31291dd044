/**
 * Applies the `customConditions` of `tsconfig.json`, which esbuild ignores. With them, `tsc` checks the source of a
 * workspace package, whose build may be old or missing.
 *
 * | the conditions                                                | the bundle is built                        |
 * |---------------------------------------------------------------|--------------------------------------------|
 * | are needed to build it, or select a source file               | with them                                  |
 * | select only installed JavaScript, such as a development build | without them, because `tsc` never reads it |
 * | cause errors only in installed JavaScript                     | without them, for the same reason          |
 */
import { isTypeScript } from './compiled-files';
import { BuildResult, isBuildFailure, Message } from './esbuild';
import { locatePackage } from './packages';

/**
 * esbuild applies this condition by default, but not once it is given others.
 *
 * @see https://esbuild.github.io/api/#conditions
 */
const MODULE = 'module';

const IGNORED =
  'This package cannot be bundled with the customConditions of tsconfig.json, so they are ignored, and the packages of ' +
  'your workspace come from their dist folders. Build those first, or set tsconfig to a file without that condition';

/** @param custom the value of `customConditions` */
export function buildWithConditions(custom: unknown, build: (conditions?: string[]) => BuildResult): BuildResult {
  if (!Array.isArray(custom) || custom.length === 0) return build();

  let result: BuildResult;
  try {
    result = build([...custom.map(String), MODULE]);
  } catch (error) {
    if (!isBuildFailure(error) || !error.errors.every(isInInstalledJavaScript)) throw error;
    const usual = build();
    return {
      ...usual,
      warnings: [...usual.warnings, { id: '', text: IGNORED, location: error.errors[0]?.location ?? null }],
    };
  }

  try {
    const usual = build();
    const added = Object.keys(result.metafile.inputs).filter((file) => !(file in usual.metafile.inputs));
    return added.some(isSource) ? result : usual;
  } catch (error) {
    if (isBuildFailure(error)) return result;
    throw error;
  }
}

function isInInstalledJavaScript({ location }: Message): boolean {
  return location !== null && !isSource(location.file);
}

function isSource(file: string): boolean {
  return isTypeScript(file) || locatePackage(file) === undefined;
}
