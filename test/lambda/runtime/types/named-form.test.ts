/** Which named handlers the compiler accepts, and where it rejects the others. */
import { type Case, expectErrorOnlyAtMark, HEAD, layOut } from '../../../src/contract/marked-code';
import { compile } from '../../../support/compiler';

const HEADER = `
  import * as z from 'zod';
  import { defineResource } from '../../../src/contract';
  import { defineHandlers, defineNamedHandler } from '../../../lambda/runtime';
  const user = defineResource({
    resourceType: 'Custom::User',
    properties: z.object({ name: z.string(), size: z.int().default(5) }),
    outputs: { arn: 'string' },
    replaceOn: ['name'],
  });
  declare const lookUp: (name: string) => Promise<{ comment?: string; arn: string } | undefined>;
`;

const FIND = `find: async ({ properties: { name } }) => { const one = await lookUp(name); return one && { mark: one.comment, arn: one.arn }; }`;
const APPLY = "apply: async (_request, found) => ({ outputs: { arn: found?.arn ?? 'new' } })";
const DELETE = 'delete: async (_request, found) => found.arn.trim()';
const define = (...methods: string[]): string => `defineNamedHandler(user, { ${methods.join(', ')} });`;

const CASES: Case[] = [
  ['that apply and delete get what find returns', define(FIND, APPLY, DELETE)],
  ['a named handler in defineHandlers', `defineHandlers(${define(FIND, APPLY, DELETE).slice(0, -1)});`],
  [
    'pending, with the type that apply returned',
    define(
      FIND,
      "apply: () => ({ pending: { job: 'j' } })",
      DELETE,
      'poll: ({ pending }) => ({ outputs: { arn: pending.job } })',
    ),
  ],
  ['deleteUnknown', define(FIND, APPLY, DELETE, 'deleteUnknown: (_request, found) => found.arn.trim()')],
  [
    'any result of find without a mark, which apply and delete get',
    define('hasMark: false', 'find: async ({ properties }) => lookUp(properties.name)', APPLY, DELETE),
  ],
  [
    'a find that returns only the mark',
    define(
      'find: async ({ properties }) => «(await lookUp(properties.name))?.comment»',
      "apply: () => ({ outputs: { arn: '' } })",
      'delete: () => {}',
    ),
    'Found',
  ],
  [
    'a find that returns the thing without a mark',
    define(
      'find: async ({ properties }) => «lookUp(properties.name)»',
      "apply: () => ({ outputs: { arn: '' } })",
      'delete: () => {}',
    ),
    'mark',
  ],
  [
    'an apply that relies on the thing',
    define(FIND, 'apply: (_request, found) => ({ outputs: { arn: «found».arn } })', DELETE),
    'undefined',
  ],
  ['a member that find does not return', define(FIND, APPLY, 'delete: (_request, found) => found.«id»'), 'id'],
  [
    'a delete that relies on more than the name',
    define(FIND, APPLY, 'delete: ({ properties }) => «properties.size».toFixed()'),
    'undefined',
  ],
  ['a missing output', define(FIND, '«apply»: async () => {}', 'delete: () => {}'), 'outputs'],
  [
    'an ID from apply',
    define(FIND, "apply: async () => «({ physicalResourceId: 'a', outputs: { arn: '' } })»", 'delete: () => {}'),
    'physicalResourceId',
  ],
  [
    'checkpoint',
    define(FIND, 'apply: (request) => ({ outputs: { arn: String(request.«checkpoint») } })', DELETE),
    'checkpoint',
  ],
  [
    'a handler without a contract',
    "defineNamedHandler({ replaceOn: ['name'], find: () => ({ mark: null, n: 1 }), apply: () => {}, delete: (_request, { n }) => n.toFixed() });",
  ],
  [
    'a handler without a contract or replaceOn',
    'defineNamedHandler(«{» find: () => undefined, apply: () => {}, delete: () => {} });',
    'replaceOn',
  ],
];

const { source, cases } = layOut(HEADER, CASES);
const { errors = [] } = compile({ source }).source ?? {};

test.each([HEAD, ...cases])('the compiler checks $name', (placed) => {
  expectErrorOnlyAtMark(errors, placed);
});
