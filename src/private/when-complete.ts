/** Runs code after the app is fully defined, but before it is synthesized. */
import { AspectPriority, Aspects } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';

/** @param action runs once, after the aspects that typically modify constructs */
export function whenComplete(construct: IConstruct, action: () => void): void {
  const aspect = { visit: (node: unknown) => (node === construct ? action() : undefined) };
  Aspects.of(construct).add(aspect, { priority: AspectPriority.READONLY });
}

/** Runs code that only reports or adds a late dependency. Only a validation follows the aspects of every stack. */
export function duringValidation({ node }: IConstruct, action: () => void): void {
  const validate = (): string[] => {
    action();
    return [];
  };
  node.addValidation({ validate });
}
