/**
 * Determines whose `PropertyTypes` mark secrets. A new mark sends an Update to a deployed resource, so a provider gets
 * marks only if it masks them, and if an Update that changes nothing is known to be harmless.
 *
 * | the provider                                              | marks                                             |
 * |-----------------------------------------------------------|---------------------------------------------------|
 * | has a handler that can repeat its outputs                 | every resource                                    |
 * | has one that cannot, or Node.js code that was not loaded  | the resources without outputs, which lose nothing |
 * | is a relay with a front, which no earlier version had     | every resource                                    |
 * | serves `AwsCall` and `DeployTask`                         | all but those whose outputs need another call     |
 * | serves the resources for S3, whose errors show no content | none                                              |
 * | is any other, whose Update might create a new thing       | none                                              |
 */
import { IConstruct } from 'constructs';

/** The key under which a provider has its `MarkRule`. Every copy of this package reads it. */
const MARK_RULE = Symbol.for('cdk-custom-resource-kit.marksSecrets');

/** The props of a `TypedCustomResource`. */
export interface Receiver {
  readonly resourceType: string;
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly outputs?: object;
}

export type MarkRule = (resource: Receiver) => boolean;

export const ALWAYS: MarkRule = () => true;
export const NEVER: MarkRule = () => false;
export const WITHOUT_OUTPUTS: MarkRule = ({ outputs = {} }) => Object.keys(outputs).length === 0;

export function setMarkRule(provider: IConstruct, rule: MarkRule): void {
  Reflect.set(provider, MARK_RULE, rule);
}

export function marksSecrets(provider: IConstruct, resource: Receiver): boolean {
  const rule: unknown = Reflect.get(provider, MARK_RULE);
  return typeof rule === 'function' && rule(resource) === true;
}
