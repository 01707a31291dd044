/**
 * The layers of a function. Their modules can be imported. Nothing can be at the path `/opt` itself, which belongs to
 * this machine, so programs and other files are not found.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/packaging-layers.html
 */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export interface Layer {
  /** The folder with its content. It is undefined unless the layer is an asset of the assembly. */
  readonly folder?: string;
}

/** Returns the folder that takes the place of `/opt` for a copy of a function's code. */
export function locateOpt(taskRoot: string): string {
  return join(taskRoot, '..', 'opt');
}

/**
 * Lists the existing folders in which a Node.js or Python runtime looks for modules, in its order.
 *
 * @param root the content of one layer, or of all
 */
export function listModuleFolders(root: string, runtime: string): readonly string[] {
  const [, nodeMajor] = /^nodejs(\d+)/.exec(runtime) ?? [];
  const folders =
    nodeMajor === undefined
      ? [`python/lib/${runtime}/site-packages`, 'python']
      : [`nodejs/node${nodeMajor}/node_modules`, 'nodejs/node_modules'];
  return folders.map((folder) => join(root, folder)).filter((folder) => existsSync(folder));
}

/** Points the folders of Lambda in a function's own `NODE_PATH` at their local copies. packages.py does that for Python. */
export function localizeNodePath(searchPath: string, taskRoot: string): string {
  const localize = (folder: string): string => {
    const copy = folder.replace(/^\/(?:opt|var\/task)(?=\/|$)/, (root) =>
      root === '/opt' ? locateOpt(taskRoot) : taskRoot,
    );
    return existsSync(copy) ? copy : folder;
  };

  // The colon of a drive letter separates nothing.
  return searchPath
    .split(/(?<!(?:^|;)[A-Za-z]):/)
    .map(localize)
    .join(delimiter);
}
