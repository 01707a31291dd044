/** The hint for a function with layers that lacks a module or a file. In Lambda, a layer may provide that. */
import { FunctionDefinition } from '../../lambda/function-definition';
import { LogLine } from '../../lambda/invocation';
import { Layer } from '../../lambda/layers';

export const MISSING_FILE = /\bENOENT\b|No such file or directory|Cannot find (module|package) '|No module named/;

const INSTALL = 'with npm, or with pip in the Python that you pass with --python';

/** A reason does not always name its function. So a hint applies if the function has logged the same missing name. */
export class LayerHints {
  /** By the name of what is missing. */
  private readonly hints = new Map<string, string>();

  constructor(private readonly findDefinition: (functionName: string) => FunctionDefinition | undefined) {}

  observe({ functionName, message }: LogLine): void {
    const name = findMissingName(message);
    if (name === undefined) return;
    const layers = this.findDefinition(functionName)?.listLayers?.();
    if (layers !== undefined) this.hints.set(name, describeLayers(layers));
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
