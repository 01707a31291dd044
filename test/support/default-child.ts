import type { IConstruct } from 'constructs';

/** Returns the L1 resource of a construct, with its type. */
export function getDefaultChild<Resource>(construct: IConstruct, type: new (...args: never[]) => Resource): Resource {
  const { defaultChild, path } = construct.node;
  if (defaultChild instanceof type) return defaultChild;
  throw new Error(`The default child of ${path} is not a ${type.name}.`);
}
