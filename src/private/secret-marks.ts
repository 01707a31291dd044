/**
 * Determines whose `PropertyTypes` mark secrets. A new mark sends an Update to a deployed resource, so a provider gets
 * marks only if it masks them, and if an Update that changes nothing is known to be harmless.
 *
 * | the provider                                              | marks                                             |
 * |-----------------------------------------------------------|---------------------------------------------------|
 * | has a handler that can repeat its outputs                 | every resource                                    |
 * | has one that may not, or other Node.js code               | the resources without outputs, which lose nothing |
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

/** What an Update that changes none of the author's properties does to the outputs of a Node.js handler. */
export type OutputsInUpdate = 'kept' | 'erased' | 'unknown';

export interface MarkRule {
  (resource: Receiver): boolean;
  /** Only the rule of a user's Node.js provider has it. */
  readonly outputs?: OutputsInUpdate;
}

export const ALWAYS: MarkRule = () => true;
export const NEVER: MarkRule = () => false;

export function setMarkRule(provider: IConstruct, rule: MarkRule): void {
  Reflect.set(provider, MARK_RULE, rule);
}

export function setMarkRuleForNode(provider: IConstruct, outputs: OutputsInUpdate): void {
  const rule = (resource: Receiver): boolean => outputs === 'kept' || Object.keys(resource.outputs ?? {}).length === 0;
  setMarkRule(provider, Object.assign(rule, { outputs }));
}

export function findMarkRule(provider: IConstruct): MarkRule {
  return Reflect.get(provider, MARK_RULE) ?? NEVER;
}
