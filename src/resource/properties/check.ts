/** Checks that CloudFormation can transport a custom resource's properties. */
import { IConstruct } from 'constructs';
import { validateValue } from './transportable';
import { misuse, describeValue } from '../../private/checks';
import { RESERVED_PROPERTIES } from '../../wire';

/** The resource that the properties are for. It does not exist yet, because they are its constructor's arguments. */
export interface Site {
  readonly scope: IConstruct;
  readonly path: string;
}

/** Throws for the first property that CloudFormation cannot transport. */
export function checkProperties({ scope, path }: Site, properties: Record<string, unknown>): void {
  if (typeof properties !== 'object' || Array.isArray(properties)) {
    throw misuse(path, `properties must be an object, but it is ${describeValue(properties)}. Give each value a name.`);
  }
  for (const name of RESERVED_PROPERTIES) {
    if (properties[name] !== undefined) {
      throw misuse(
        path,
        `The property name ${name} is reserved. Rename the property, or use the resource's own prop if it has one ` +
          'for this.',
      );
    }
  }

  const [error] = validateValue(properties, { scope, path: 'properties' });
  if (error !== undefined) throw misuse(path, error);
}
