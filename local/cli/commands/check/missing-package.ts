/**
 * Recognizes a handler that could not be loaded, because this machine lacks a package that it has in Lambda.
 *
 * Only loading the code shows that. The handler itself has not run, so nothing was changed.
 */
import { CheckResult, Obstacle } from '../../../check/model/result';
import { FunctionDefinition } from '../../../lambda/function-definition';
import { LambdaHost } from '../../../lambda/lambda-host';
import { hasUnloadedLayer, listReplaceablePackages } from '../../../lambda/layer-packages';
import { listHandlers } from '../../../lambda/provider-handlers';
import { findMissingPackage, listInstallCommands } from '../../../lambda/runtimes/missing-packages';
import { FAILED_STEP } from '../../../shared/phrases';
import { UsageError } from '../../usage-error';

/** Lambda's error for code that does not load. aws-cdk-lib's `Provider` passes on only its message. */
const NOT_LOADED = new RegExp(`Runtime[.]ImportModuleError|${FAILED_STEP} Error: (Cannot find|Unable to import)`);

/** The errors of Python, CommonJS and ES modules. Except in a layer, a path is a file of the handler. */
const MISSING = /(?:No module named|Cannot find (?:module|package)) '((?:[\w@]|\/opt\/)[^':]*)'/;

const PROVIDED = 'Lambda provides it. Locally, pass --install-sdk, or run:';
const INSTALL = 'install its package with npm, or with pip in the active virtual environment.';
const UNLOADED_LAYERS = 'Layers are not loaded, unless they are assets of an app.';

/**
 * @param isFile whether the handler is a file, which has only the packages that are installed locally
 * @param unbuilt the obstacle, if the handler's source folder has failed for lack of a build
 * @throws UsageError if the check has failed only for that reason
 */
export function expectPackages(
  { broken, obstacles, passed }: CheckResult,
  functionArn: string,
  lambda: LambdaHost,
  isFile: boolean,
  unbuilt?: Obstacle,
): void {
  const [onEvent, isComplete] = listHandlers(functionArn, lambda);
  // If it is isComplete that does not load, onEvent has run, and the report must name what it may have left.
  if (isComplete !== undefined || passed.length > 0) return;

  const step =
    [...broken, ...obstacles].flatMap(({ steps }) => steps).find((candidate) => NOT_LOADED.test(candidate)) ?? '';
  const [, name] = MISSING.exec(step) ?? [];
  const handler = lambda.findDefinition(onEvent ?? functionArn);
  if (name && unbuilt && !name.startsWith('/opt/')) {
    const hasLayer = handler !== undefined && hasUnloadedLayer(handler);
    const inLayer = hasLayer
      ? `\n${UNLOADED_LAYERS} If it is your own module in a layer, ${describeSearchPath(step)}`
      : '';
    throw new UsageError(`${unbuilt.problem} ${unbuilt.fix}${inLayer}`, 'check');
  }

  const fix = name && findFix(name, step, handler, isFile);
  if (fix) throw new UsageError(`The handler cannot load "${name}" on this machine. ${fix}`, 'check');
}

/** @returns undefined if Lambda lacks the package, too */
function findFix(
  name: string,
  step: string,
  handler: FunctionDefinition | undefined,
  isFile: boolean,
): string | undefined {
  const provided = findMissingPackage(step);
  if (provided !== undefined) {
    const [command] = listInstallCommands([provided]);
    return `${PROVIDED} ${command}`;
  }

  const lacksLayers = isFile || (handler !== undefined && hasUnloadedLayer(handler));
  if (name.startsWith('/opt/')) {
    const fix = "In a copy of the handler, replace /opt with the absolute path of the layer's folder.";
    return lacksLayers ? `${UNLOADED_LAYERS} ${fix}` : undefined;
  }

  // This comes first, because a registry may have a stranger's package with the name of the user's module.
  const own = `If it is your own module, as in a layer, ${describeSearchPath(step)} Otherwise, ${INSTALL}`;
  if (lacksLayers) return isFile ? own : `${UNLOADED_LAYERS} ${own}`;

  const hasReplaceable = handler !== undefined && listReplaceablePackages(handler).length > 0;
  return hasReplaceable ? `If it is in a layer, it may work only in Lambda. To run it here, ${INSTALL}` : undefined;
}

function describeSearchPath(step: string): string {
  // `import` ignores NODE_PATH: https://nodejs.org/api/esm.html#no-node_path
  if (step.includes('Cannot find package')) return 'copy it into the node_modules folder beside the handler.';

  const variable = step.includes('No module named') ? 'PYTHONPATH' : 'NODE_PATH';
  return `pass --env ${variable}=FOLDER, with the absolute path of the folder that contains it.`;
}
