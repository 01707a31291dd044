/** The hint for a function with layers that lacks a module or a file. In Lambda, a layer may provide that. */
import { FunctionDefinition } from '../../lambda/function-definition';

const INSTALL = 'with npm, or with pip in the Python of --python';

/** @returns undefined if the function has no layers */
export function findLayerHint(definition: FunctionDefinition | undefined): string | undefined {
  const layers = definition?.listLayers?.();
  if (layers === undefined) return undefined;
  const notLoaded = layers.filter(({ folder }) => folder === undefined).map(({ arn }) => arn);
  if (notLoaded.length > 0) {
    return (
      `A layer is not loaded unless it is an asset of the app, so the function lacks ${notLoaded.join(' and ')}. ` +
      `Install its packages ${INSTALL}.`
    );
  }
  return (
    'The function has its asset and the modules of its layers, but no other file below /opt. ' +
    `If a layer's package was compiled for Lambda, install it ${INSTALL}.`
  );
}
