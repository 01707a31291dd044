/**
 * The layers of a function. Their modules can be imported. Nothing can be at the path `/opt` itself, which belongs to
 * this machine, so programs and other files are not found.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/packaging-layers.html
 */
import { join } from 'node:path';

export interface Layer {
  readonly arn: string;
  /** The folder with its content. It is undefined unless the layer is an asset of the assembly. */
  readonly folder?: string;
}

/** Returns the folder that takes the place of `/opt` for a copy of a function's code. */
export function locateOpt(taskRoot: string): string {
  return join(taskRoot, '..', 'opt');
}
