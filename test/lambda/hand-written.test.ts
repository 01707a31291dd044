/** Hand-written requests, and functions that read them, in the style of each released version. */
import { compile } from '../support/compiler';

const PRELUDE = `
  import * as z from 'zod';
  import {
    defineHandler, type CreateRequest, type Handlers, type MethodsFor, type PhysicalResourceRequest,
    type PollRequest, type ResourceRequest,
  } from '../../../lambda/runtime';
  import { defineResource } from '../../../src/contract';

  const contract = defineResource({ resourceType: 'Custom::User', properties: z.object({}) });
  declare const plain: Handlers, typed: MethodsFor<typeof contract>;
  declare const rest: Pick<ResourceRequest, 'log' | 'signal' | 'deadline'>;
  const common = {
    requestType: 'Create', requestId: 'r', stackId: 's', logicalResourceId: 'L', resourceType: 'Custom::User',
    properties: {}, oldProperties: {}, changed: [], lambdaContext: {}, defaultPhysicalResourceId: 'L-0',
    idempotencyToken: 't', ...rest,
  } as const;
`;

const PROGRAMS = {
  'a request of 6b3743b can be passed to a method': `
    const request: ResourceRequest = { ...common, setPhysicalResourceId: (id) => void id.length };
    plain.create(request);
    plain.delete({ ...request, physicalResourceId: 'a' });`,

  'a request of 8cd59d2 can be passed to a method': `
    const own = { ...common, owner: 's/L', issues: [] };
    const create: CreateRequest = { ...own, checkpoint: async (creating) => creating };
    const physical: PhysicalResourceRequest = { ...own, physicalResourceId: 'a' };
    const poll: PollRequest = { ...physical, pending: 1 };
    plain.create(create);
    plain.poll?.(poll);
    typed.delete({ ...own, physicalResourceId: 'a' });`,

  'the overrides of an event need no type argument, as in 6b3743b': `
    const overrides: import('../../../local').EventOverrides = { ResourceProperties: { size: 5 } };`,

  'omittable members are read without a check for undefined': `
    interface Extended extends CreateRequest { readonly region: string }
    async function read(request: Extended, part: Pick<ResourceRequest, 'owner' | 'owns'>): Promise<string[]> {
      const { sentAt, issues, rawProperties, rawOldProperties, checkpoint } = { ...request };
      const times: [Date, number, boolean] = [sentAt, request.sentAt.getTime(), part.owns(part.owner)];
      request.setPhysicalResourceId(String(rawProperties.name ?? rawOldProperties.name));
      const { id } = await checkpoint(Promise.resolve({ id: 'a' }), (created) => created.id);
      return [id, part.owner, ...issues.map((issue) => issue.path)];
    }`,

  'omittable members keep their types': `
    declare const request: ResourceRequest;
    // @ts-expect-error
    request.sentAt.length;
    // @ts-expect-error
    request.setPhysicalResourceId(5);
    // @ts-expect-error
    request.ownedBy;
    // @ts-expect-error
    const wrong: ResourceRequest = { ...common, sentAt: 'today' };`,

  'methods in defineHandler get every member, with its exact type': `
    type IsSame<A, B> = (<T>() => T extends A ? 1 : 2) extends (<T>() => T extends B ? 1 : 2) ? true : false;
    declare function check<R extends { owner: unknown; owns: unknown; sentAt: unknown }>(
      request: R,
    ): IsSame<R['owner'], string> | IsSame<R['owns'], (mark: unknown) => boolean> | IsSame<R['sentAt'], Date>;
    const methods = { update: () => {}, delete: () => {} };
    defineHandler({ ...methods, create: (request) => void (check(request) satisfies true) });
    defineHandler(contract, {
      create: (request) => void (check(request) satisfies true),
      update: (request) => void (check(request) satisfies true),
      delete: (request) => check(request) satisfies true,
      deleteUnknown: (request) => check(request) satisfies true,
      read: (request) => void (check(request) satisfies true),
      poll: (request) => void (check(request) satisfies true),
    });`,

  'defineHandler takes methods that name the types of their requests': `
    defineHandler(plain);
    defineHandler(contract, typed);
    defineHandler({
      create: (_: CreateRequest) => ({ pending: 1 }),
      update: (_: PhysicalResourceRequest) => {},
      delete: (_: ResourceRequest) => {},
      poll: ({ pending }) => void pending.toFixed(),
    });`,
};

const programs = Object.entries(PROGRAMS);
const compiled = compile(Object.fromEntries(programs.map(([, source], index) => [index, PRELUDE + source])));

test.each(programs.map(([rule], index) => ({ rule, index })))('$rule', ({ index }) => {
  expect(compiled[index]?.errors).toEqual([]);
});
