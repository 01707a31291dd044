/** The hint for a function that lacks a module or a file which, in Lambda, a layer or its bundling may provide. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { FunctionDefinition } from '../../lambda/function-definition';
import { LogLine } from '../../lambda/invocation';
import { Layer } from '../../lambda/layers';

export const MISSING_FILE = /\bENOENT\b|No such file or directory|Cannot find (module|package) '|No module named/;

/** Captures the path below `/opt` in the error of an ES import. On Windows, it has a drive and backslashes. */
const FAILED_IMPORT = /Cannot find module '(?:[A-Za-z]:)?[\\/]+opt[\\/]+([^']+)' imported from/;

/** Only `.mjs` handlers get the hooks of lambda/runtimes/node/sdk.cjs. */
const IMPORT_HINT =
  'Locally, an ES import below /opt needs an .mjs handler. Make the handler an ES module with that extension.';

const INSTALL = 'with npm, or with pip in the Python that you pass with --python';

const UNBUNDLED_HINT =
  "The function's asset was not bundled, so it runs from its source folder. Install the packages of its " +
  'requirements.txt in the active virtual environment, or those of its package.json with npm.';

/** A reason does not always name its function. So a hint applies if the function has logged the same missing name. */
export class LayerHints {
  /** By the name of what is missing. */
  private readonly hints = new Map<string, string>();

  constructor(private readonly findDefinition: (functionName: string) => FunctionDefinition | undefined) {}

  observe({ functionName, message }: LogLine): void {
    const name = findMissingName(message);
    if (name === undefined) return;
    const definition = this.findDefinition(functionName);
    if (definition?.isUnbuilt) return void this.hints.set(name, UNBUNDLED_HINT);

    const layers = definition?.listLayers?.();
    if (layers === undefined) return;

    this.hints.set(name, importsLayerFile(message, layers) ? IMPORT_HINT : describeLayers(layers));
  }

  find(reason = ''): string | undefined {
    const name = findMissingName(reason);
    return name === undefined ? undefined : this.hints.get(name);
  }
}

/** @returns an empty string if the error quotes no name, as that of a missing program in Node.js */
function findMissingName(message: string): string | undefined {
  const start = message.search(MISSING_FILE);
  if (start < 0) return undefined;
  const [, name = ''] = /^.*?'(.+?)'/.exec(message.slice(start)) ?? [];
  // In a log entry of JSON, each backslash of a Windows path is doubled.
  return name.replaceAll('\\', '');
}

/** Whether an ES import has failed for a file that a layer has, and that Lambda would find. */
function importsLayerFile(message: string, layers: readonly Layer[]): boolean {
  const path = FAILED_IMPORT.exec(message)?.[1];
  if (path === undefined) return false;
  return layers.some(({ folder }) => folder !== undefined && existsSync(join(folder, path)));
}

function describeLayers(layers: readonly Layer[]): string {
  const notLoaded = layers.filter(({ folder }) => folder === undefined).map(({ arn }) => arn);
  if (notLoaded.length > 0) {
    return (
      `A layer is not loaded unless it is an asset of the app, so the function runs without ${notLoaded.join(' and ')}. ` +
      `Install its packages ${INSTALL}.`
    );
  }
  return (
    'The function has its asset and the modules of its layers, but no other file below /opt. ' +
    'Add a missing package to the asset or a layer. ' +
    `If a layer's package was compiled for Lambda, install it ${INSTALL}.`
  );
}
