/** Which contracts and constructs the compiler accepts, and where it rejects the others. */
import { compile } from '../../support/compiler';
import { type Case, expectErrorOnlyAtMark, HEAD, layOut } from '../contract/marked-code';

/** The same properties in each library. */
const PROPERTIES: Record<string, string> = {
  zod: "z.object({ name: z.string(), count: z.int().default(5), mode: z.enum(['on', 'off']).optional(), rules: z.array(z.object({ port: z.number() })) })",
  zod3: "z3.object({ name: z3.string(), count: z3.number().int().default(5), mode: z3.enum(['on', 'off']).optional(), rules: z3.array(z3.object({ port: z3.number() })) })",
  mini: "zm.object({ name: zm.string(), count: zm._default(zm.int(), 5), mode: zm.optional(zm.enum(['on', 'off'])), rules: zm.array(zm.object({ port: zm.number() })) })",
  arktype:
    "type({ name: 'string', count: 'number.integer = 5', 'mode?': \"'on' | 'off'\", rules: type({ port: 'number' }).array() })",
  valibot:
    "v.object({ name: v.string(), count: v.optional(v.pipe(v.number(), v.integer()), 5), mode: v.optional(v.picklist(['on', 'off'])), rules: v.array(v.object({ port: v.number() })) })",
};
const OUTPUTS = "{ arn: 'string', port: 'number', ready: 'boolean', hosts: 'string[]', note: 'string?' }";

/** Each case has the same result with every schema library. */
const CASES: Case[] = [
  ['a valid construct', "new Thing(stack, 'Thing', { provider, name: 'bob', rules: [{ port: 80 }] });"],
  [
    'the type of every getter',
    'const read: [string, number, IResolvable, string[], IResolvable] = [thing.arn, thing.port, thing.ready, thing.hosts, thing.ready];',
  ],
  [
    'tokens for every property',
    "new Thing(stack, 'Thing', { provider, name: thing.arn, count: thing.port, mode: thing.ready, rules: thing.ready });",
  ],
  [
    'tokens inside a property',
    "new Thing(stack, 'Thing', { provider, name: 'bob', rules: [thing.ready, { port: thing.port }, { port: thing.ready }] });",
  ],
  [
    'outputs as the handler returns them',
    "const outputs: ContractOutputs<typeof contract> = { arn: 'a', port: 5, ready: true, hosts: [] };",
  ],
  [
    'properties as the handler receives them',
    'const count: number = properties.count; const name: string = properties.name;',
  ],
  ['a wrong property', "new Thing(stack, 'Thing', { provider, «name»: 5, rules: [] });", 'number'],
  [
    'a wrong member of a property',
    "new Thing(stack, 'Thing', { provider, name: 'bob', rules: [{ «port»: '80' }] });",
    'string',
  ],
  [
    'a value outside an enum',
    "new Thing(stack, 'Thing', { provider, name: 'bob', «mode»: 'auto', rules: [] });",
    'auto',
  ],
  ['a missing property', "new Thing(stack, 'Thing', «{» provider, rules: [] });", "'name'"],
  [
    'a property that is not declared',
    "new Thing(stack, 'Thing', { provider, «nam»: 'x', name: 'bob', rules: [] });",
    "'nam'",
  ],
  ['no provider', "new Thing(stack, 'Thing', «{» name: 'bob', rules: [] });", "'provider'"],
  ['an attribute that is not declared', 'thing.«arm»;', 'arm'],
  ['a getter for an optional output', 'thing.«note»;', 'note'],
  ['an attribute of another type', 'const «port»: string = thing.port;', 'number'],
  [
    'a wrong output',
    "const outputs: ContractOutputs<typeof contract> = { arn: 'a', «port»: '5', ready: true, hosts: [] };",
    'number',
  ],
  [
    'a missing output',
    'const «outputs»: ContractOutputs<typeof contract> = { port: 5, ready: true, hosts: [] };',
    "'arn'",
  ],
  [
    'an unknown name in replaceOn',
    "defineResource({ resourceType: 'Custom::Thing', properties: schema, outputs, replaceOn: [«'nam'»] });",
    'nam',
  ],
  [
    'an unknown name in secretOutputs',
    "defineResource({ resourceType: 'Custom::Thing', properties: schema, outputs, secretOutputs: ['hosts', «'arm'»] });",
    'arm',
  ],
];

const defining = (members: string) => `defineResource({ resourceType: 'Custom::Thing', ${members} });`;

/** Definitions that do not compile. For a reserved name, the error contains this package's own message. */
const DEFINITIONS: Case[] = [
  [
    'a property named like a common prop',
    defining('«properties»: z.object({ serviceTimeout: z.string() })'),
    String.raw`"property \"serviceTimeout\" has a name that the construct or CloudFormation uses; rename it"`,
  ],
  [
    'a reserved property',
    defining("«properties»: type({ ServiceToken: 'string' })"),
    String.raw`property \"ServiceToken\"`,
  ],
  [
    'an output named like a member',
    defining("properties: z.object({}), «outputs»: { ref: 'string' }"),
    String.raw`output \"ref\"`,
  ],
  [
    'a resource type without Custom::',
    "defineResource({ «resourceType»: 'Thing', properties: z.object({}) });",
    'Custom::',
  ],
];

const construct = (schema: string, props: string) =>
  `class Thing extends defineConstruct(defineResource({ resourceType: 'Custom::Thing', properties: ${schema} })) {} ` +
  `new Thing(stack, 'Thing', { provider, ${props} });`;

const JSON_VALUE = 'z.object({ value: z.json() })';
const TUPLE = 'z.object({ pair: z.tuple([z.string(), z.number()]) })';

const SHAPES: Case[] = [
  ...['z.object', 'z.strictObject', 'zm.object', 'z3.object', 'v.object', 'type'].map(
    (name): Case => [`accepts ${name}({})`, construct(`${name}({})`, '')],
  ),
  ['rejects a property of an empty schema, except in zod 4', construct('v.object({})', "«name»: 'bob'"), "'name'"],
  ['still checks the common props of an empty schema', construct('z.object({})', '«serviceTimeout»: 5'), 'Duration'],
  ...['z.any()', 'z.record(z.string(), z.any())', 'z.looseObject({})', 'z3.object({ name: z3.any() })'].map(
    (schema): Case => [`does not take ${schema} for empty`, construct(schema, "name: 'bob'")],
  ),
  ...['{}', 'object', 'Record<string, unknown>'].map(
    (constraint): Case => [
      `does not take a generic input that extends ${constraint} for empty`,
      `function define<Input extends ${constraint}>(contract: Contract<Input, Input, {}>) { return defineConstruct(contract); } ` +
        construct(TUPLE, "pair: ['a', 1]").replace('defineConstruct', 'define'),
    ],
  ),
  ['reads a generic property', 'function read<T>(props: PropsOf<{ value: T }>) { return props.value; }'],
  ['reads a generic key', 'function read<Input>(props: PropsOf<Input>, key: keyof Input) { return props[key]; }'],
  ['extends generic props', 'interface More<T> extends PropsOf<{ value: T }> { readonly more: 1 }'],
  [
    "reads a generic property of the constructor's props",
    'function read<T>(props: ConstructorParameters<Class<{ value: T }, {}>>[2]) { return props.value; }',
  ],
  [
    'accepts a generic subclass',
    'function wrap<Input>(Base: Class<Input, {}>): Class<Input, {}> { return class extends Base { constructor(scope: Construct, id: string, props: PropsOf<Input>) { super(scope, id, props); } }; }',
  ],
  [
    'accepts a function that is generic in its contract',
    'function add<Input>(contract: Contract<Input, Input, {}>, props: PropsOf<Input>) { class Thing extends defineConstruct(contract) {} return new Thing(stack, "Thing", props); }',
  ],
  [
    'accepts another class in the variable of a generic one',
    'function choose<Input>(contract: Contract<Input, Input, {}>, Other: Class<Input, {}>) { let Thing = defineConstruct(contract); Thing = Other; return Thing; }',
  ],
  [
    'accepts defineConstruct as a callback',
    `for (const Thing of [defineResource({ resourceType: 'Custom::Thing', properties: ${TUPLE} })].map(defineConstruct)) new Thing(stack, 'Thing', { provider, pair: ['a', 1] });`,
  ],
  ['accepts JSON with tokens', construct(JSON_VALUE, "value: { list: [1, null, token, ['a']] }")],
  ['rejects a value that is not JSON', construct(JSON_VALUE, '«value»: 1n')],
  ['accepts a tuple with a token', construct(TUPLE, "pair: ['a', token]")],
  ['rejects a wrong element of a tuple', construct(TUPLE, "pair: ['a', «'b'»]"), 'string'],
  [
    'accepts a function that is generic in its properties',
    'function wrap<Input>(given: MembersOrTokens<Input>): PropsOf<Input> { return { provider, ...given }; }',
  ],
];

const IMPORTS = `
  import { IResolvable, Stack } from 'aws-cdk-lib';
  import { Construct } from 'constructs';
  import * as z from 'zod';
  import * as zm from 'zod/mini';
  import { type } from 'arktype';
  import * as v from 'valibot';
  import * as z3 from 'zod/v3';
  import { IResourceProvider } from '../../../src';
  import { Contract, ContractOutputs, ContractProperties, defineResource } from '../../../src/contract';
  import { ContractConstructClass as Class, defineConstruct, PropsOf } from '../../../src/typed';
  import { MembersOrTokens } from '../../../src/typed/types';
`;

const FILES = Object.entries(PROPERTIES).map(([library, properties]) => {
  const head = `${IMPORTS}
    const schema = ${properties};
    export const contract = defineResource({ resourceType: 'Custom::Thing', replaceOn: ['name'], properties: schema, outputs: ${OUTPUTS} });
    const { outputs } = contract;
    export class Thing extends defineConstruct(contract) {}
    declare const stack: Stack, provider: IResourceProvider, thing: Thing, properties: ContractProperties<typeof contract>;`;
  return { library, ...layOut(head, CASES) };
});
const definitions = layOut(IMPORTS, DEFINITIONS);
const shapes = layOut(
  `${IMPORTS} declare const stack: Stack, provider: IResourceProvider, token: IResolvable;`,
  SHAPES,
);

const compiled = compile({
  ...Object.fromEntries(FILES.map(({ library, source }) => [library, source])),
  shapes: shapes.source,
  definitions: definitions.source,
});

describe.each(FILES)('with $library', ({ library, cases }) => {
  const { errors = [], declarations = '' } = compiled[library] ?? {};

  test.each([HEAD, ...cases])('the compiler checks $name', (placed) => {
    expectErrorOnlyAtMark(errors, placed);
  });

  test('neither declarations nor errors mention a schema library', () => {
    expect(declarations).toContain('Contract<{');
    expect([declarations, ...errors].join('\n')).not.toMatch(/zod|arktype|@ark|valibot|standard/i);
  });
});

test.each(definitions.cases)('the compiler rejects $name', (placed) => {
  expectErrorOnlyAtMark(compiled.definitions?.errors ?? [], placed);
});

test.each([HEAD, ...shapes.cases])('the compiler $name', (placed) => {
  expectErrorOnlyAtMark(compiled.shapes?.errors ?? [], placed);
});
