/**
 * The same contract in each schema library. It has an identifying name, an integer with a default, a flag, nested rules
 * and a secret output.
 */
import * as v from 'valibot';
import * as z from 'zod';
import * as zm from 'zod/mini';
import * as z3 from 'zod/v3';
import { defineResource } from '../../../src/contract';
import { type } from '../../support/arktype';

const COMMON = {
  resourceType: 'Custom::DatabaseUser',
  outputs: { arn: 'string', port: 'number', password: 'string', hosts: 'string[]?', tls: 'boolean?' },
  replaceOn: ['name'],
  secretOutputs: ['password'],
} as const;

export const zodContract = defineResource({
  ...COMMON,
  properties: z.object({
    name: z.string(),
    connections: z.int().default(5),
    admin: z.boolean().optional(),
    rules: z.array(z.object({ port: z.number() })).optional(),
  }),
});

const zod3Contract = defineResource({
  ...COMMON,
  properties: z3.object({
    name: z3.string(),
    connections: z3.number().int().default(5),
    admin: z3.boolean().optional(),
    rules: z3.array(z3.object({ port: z3.number() })).optional(),
  }),
});

const miniContract = defineResource({
  ...COMMON,
  properties: zm.object({
    name: zm.string(),
    connections: zm._default(zm.int(), 5),
    admin: zm.optional(zm.boolean()),
    rules: zm.optional(zm.array(zm.object({ port: zm.number() }))),
  }),
});

const arktypeContract = defineResource({
  ...COMMON,
  properties: type({
    name: 'string',
    connections: 'number.integer = 5',
    'admin?': 'boolean',
    'rules?': type({ port: 'number' }).array(),
  }),
});

const valibotContract = defineResource({
  ...COMMON,
  properties: v.object({
    name: v.string(),
    connections: v.optional(v.pipe(v.number(), v.integer()), 5),
    admin: v.optional(v.boolean()),
    rules: v.optional(v.array(v.object({ port: v.number() }))),
  }),
});

/** All contracts have the same type, so that one handler can serve each of them. */
export const CONTRACTS: [string, typeof zodContract][] = [
  ['zod', zodContract],
  ['zod 3', zod3Contract],
  ['zod/mini', miniContract],
  ['ArkType', arktypeContract],
  ['Valibot', valibotContract],
];
