/** Checks that CloudFormation can transport a custom resource's properties. */
import { IConstruct } from 'constructs';
import { faultsOf } from './transportable';
import { RESERVED_PROPERTIES } from '../../wire';
import { misuse, nameOf } from '../checks';

/** The resource of the properties. It does not exist yet, because they are arguments of its constructor. */
export interface Site {
  readonly scope: IConstruct;
  readonly path: string;
}

/** Throws for the first property that CloudFormation cannot transport. */
export function checkProperties({ scope, path }: Site, properties: Record<string, unknown>): void {
  if (typeof properties !== 'object' || Array.isArray(properties)) {
    throw misuse(path, `properties must be an object, got ${nameOf(properties)}; give each value a name`);
  }
  for (const name of RESERVED_PROPERTIES) {
    if (properties[name] !== undefined) {
      throw misuse(
        path,
        `properties must not hold ${name}, which is not the author's to set; rename it, or use the prop of ` +
          'that name',
      );
    }
  }
  const [fault] = faultsOf(properties, { scope, path: 'properties' });
  if (fault !== undefined) throw misuse(path, fault);
}
