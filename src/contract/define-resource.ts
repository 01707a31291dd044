/** `defineResource` declares a custom resource, for the stack and for the handler. */
import { RESOURCE_TYPE } from '../wire';
import { addOldMembers } from './compat/old-methods';
import { AnyContract, Contract } from './contract';
import { MEMBERS, TakenOutputName, TakenPropertyName } from './names';
import { declarationsOf, OutputTable, Plain } from './outputs';
import { TableIn, tableOfSchema } from './outputs-of-schema';
import { InputOf, isStandardSchema, OutputOf, StandardSchema } from './standard-schema';

/**
 * The names of an object's members, of all alternatives if it is a union. The keys of a record do not count.
 */
type KeysOf<T> = T extends unknown
  ? keyof { [Key in keyof T as string extends Key ? never : Key]: never } & string
  : never;

/** The compiler's error for a name that is taken; `unknown` if none is. */
type Free<Clash, What extends string> = [Clash] extends [never]
  ? unknown
  : `${What} "${Clash & string}" has a name that the construct or CloudFormation uses; rename it`;

/** What `defineResource` takes. */
export interface ResourceDefinition<
  Properties extends StandardSchema,
  Outputs extends OutputTable | StandardSchema,
  ReplaceOn extends KeysOf<InputOf<Properties>>,
> {
  /**
   * The resource's type in the template, such as `Custom::DatabaseUser`, or CloudFormation's generic type.
   *
   * `Custom::` and at most 52 letters, digits, `_`, `@` or `-`. CloudFormation does not allow it to change.
   */
  readonly resourceType: `Custom::${string}` | 'AWS::CloudFormation::CustomResource';

  /**
   * The properties, as an object schema of any library that implements
   * [Standard Schema](https://standardschema.dev), such as zod, Valibot and ArkType.
   */
  readonly properties: Properties & Free<KeysOf<InputOf<Properties>> & TakenPropertyName, 'property'>;

  /**
   * The outputs that the handler returns and the stack reads, by name: `string`, `number`, `boolean` or
   * `string[]`, with a `?` at the end if the output may be missing.
   *
   * A name has letters, digits, `_`, `-` and dots. The outputs can also be a schema, as in earlier versions.
   *
   * @default - the resource has no outputs
   */
  readonly outputs?: Outputs & Free<keyof TableIn<Outputs> & TakenOutputName, 'output'>;

  /**
   * Properties that replace the thing if they change: the handler creates a new thing, and CloudFormation
   * deletes the old one.
   *
   * It is no change to write a default explicitly. Such a property must not have a default that differs each
   * time, such as a UUID, because ids are made of it.
   *
   * @default - every Update changes the thing in place
   */
  readonly replaceOn?: readonly ReplaceOn[];

  /**
   * Outputs that must not be shown. With any of them, every response is NoEcho.
   *
   * The runtime hides them in its log. It is an error at synth to use one in an Output, an export or
   * Metadata, because CloudFormation shows those.
   *
   * @default - all outputs may be shown
   */
  readonly secretOutputs?: readonly (keyof TableIn<Outputs> & string)[];

  /** @deprecated without effect: the types of properties travel with them */
  readonly asSent?: readonly string[];
}

/** A definition in JavaScript, which the compiler does not check. */
interface UncheckedDefinition {
  readonly resourceType: string;
  readonly properties: StandardSchema;
  readonly outputs?: OutputTable | StandardSchema;
  readonly replaceOn?: readonly string[];
  readonly secretOutputs?: readonly string[];
}

/**
 * Declares a custom resource. The construct's props and attributes get their types from it, and so do the
 * handler's properties and outputs.
 *
 * @throws for a wrong resource type, properties that are no schema, and outputs that the stack cannot read
 */
export function defineResource<
  Properties extends StandardSchema,
  const Outputs extends OutputTable | StandardSchema = Record<never, never>,
  const ReplaceOn extends KeysOf<InputOf<Properties>> = never,
>(
  definition: ResourceDefinition<Properties, Outputs, ReplaceOn>,
): Contract<Plain<InputOf<Properties>>, Plain<OutputOf<Properties>>, TableIn<Outputs>, ReplaceOn>;
export function defineResource(definition: UncheckedDefinition): AnyContract {
  const { resourceType, properties, outputs: given = {}, replaceOn = [], secretOutputs = [] } = definition;
  if (!RESOURCE_TYPE.test(resourceType)) {
    throw new Error(
      'resourceType: expected "Custom::" and 1 to 52 letters, digits, "_", "@" or "-", got ' +
        `${JSON.stringify(resourceType)}`,
    );
  }
  if (!isStandardSchema(properties)) {
    throw new Error(
      `${resourceType}: properties must be a schema of a library that implements Standard Schema ` +
        '(https://standardschema.dev), such as z.object({ … }) of zod 3.24 or later',
    );
  }
  for (const [name, list] of Object.entries({ replaceOn, secretOutputs })) {
    if (!Array.isArray(list)) {
      throw new Error(`${resourceType}: ${name} must be a list of names, got ${JSON.stringify(list)}`);
    }
  }
  const outputs = isStandardSchema(given) ? tableOfSchema(given) : given;
  const members: readonly string[] = MEMBERS;
  const taken = declarationsOf(outputs).find(({ name }) => members.includes(name));
  if (taken !== undefined) {
    throw new Error(`${resourceType}: the output "${taken.name}" has the name of a construct's member; rename it`);
  }
  const unknown = secretOutputs.find((name) => !Object.hasOwn(outputs, name));
  if (unknown !== undefined) {
    throw new Error(`${resourceType}: secretOutputs names "${unknown}", which is not an output`);
  }
  return addOldMembers({ resourceType, properties, outputs, replaceOn, secretOutputs });
}
