/** How `checkHandler` reaches the methods behind a Lambda handler function. It may come from another copy of this package. */
export const INSPECT = Symbol.for('cdk-custom-resource-kit:inspect');

/** The part of a handler's definition that the check uses. */
export interface InspectedDefinition {
  readonly lacksDelete?: boolean;
  readonly warning?: string;
  readonly contract?: { readonly secretOutputs?: readonly string[]; readonly failsIfExists?: boolean };
  readonly named?: { isNameTaken(request: object): Promise<boolean> };
  readonly handlers: { readonly delete: { readonly length: number }; read?(request: object): unknown };
}

export interface Inspectable {
  readonly [INSPECT]: {
    lookUp(resourceType: string): InspectedDefinition;
    /** Creates another runtime, for other methods. */
    serve(lookUp: () => InspectedDefinition): (event: unknown, context: unknown) => Promise<unknown>;
  };
}
