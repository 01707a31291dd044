/** The types that `LocalResource` takes from a handler's contract. The compiler checks most of this file. */
import { join } from 'node:path';
import * as ts from 'typescript';
import * as z from 'zod';
import { defineHandler, defineHandlers, defineNamedHandler, type NamedRequestFor } from '../../lambda/runtime';
import { LocalResource, type LocalResourceResult, succeeded } from '../../local';
import { defineResource } from '../../src/contract';

const user = defineResource({
  resourceType: 'Custom::User',
  properties: z.object({ name: z.string(), seats: z.number() }),
  outputs: { port: 'number', hosts: 'string[]', note: 'string?' },
  replaceOn: ['name'],
});

const getName = ({ properties }: NamedRequestFor<typeof user>): string => properties.name;
// @ts-expect-error: deployed properties may lack one that does not name the thing
const getSeats = ({ properties }: NamedRequestFor<typeof user>): number => properties.seats;

function aHandler() {
  const marks = new Map<string, string>();
  return defineNamedHandler(user, {
    find: (request) => (marks.has(getName(request)) ? { mark: marks.get(getName(request)) } : undefined),
    apply: (request) => {
      marks.set(getName(request), request.owner);
      return { outputs: { port: getSeats(request), hosts: ['a'] } };
    },
    delete: (request) => marks.delete(getName(request)),
  });
}

test('outputs have the types that CloudFormation gives them', async () => {
  const { outputs } = succeeded(await new LocalResource(aHandler()).create({ name: 'bob', seats: 5 }));

  const typed: [string, readonly string[], string | undefined] = [outputs.port, outputs.hosts, outputs.note];
  // @ts-expect-error: an optional output may be absent
  const note: string = outputs.note;

  expect([typed, note, outputs.undeclared]).toEqual([['5', ['a'], undefined], undefined, undefined]);
});

test('a test can pass invalid properties', async () => {
  const resource = new LocalResource(aHandler());

  const results = [await resource.create(), await resource.create({ name: 5, seets: 'many' })];

  expect(results).toMatchObject([{ status: 'FAILED' }, { status: 'FAILED' }]);
});

test('the types without arguments accept every handler', async () => {
  const other = defineResource({ resourceType: 'Custom::Other', properties: z.object({ id: z.string() }) });
  const handlers = [aHandler(), defineHandler(other, { apply: () => {} })];
  const resource: LocalResource = new LocalResource(aHandler());

  const result: LocalResourceResult = await resource.create({ name: 'bob', seats: 5 });

  expect(result.status).toBe('SUCCESS');
  expect([...handlers.map((handler) => new LocalResource(handler)), defineHandlers(...handlers)]).toHaveLength(3);
});

test("an editor completes the properties, and a handler's declaration needs no name from its contract's file", () => {
  const [contract, handler] = [join(__dirname, 'plan.contract.ts'), join(__dirname, 'plan.handler.ts')];
  const source = `
    import { plan } from './plan.contract';
    import { LocalResource } from '../../lib-node/local';
    import { defineHandler } from '../../lib-node/lambda/runtime';
    export const handler = defineHandler(plan, { apply: () => {} });
    void new LocalResource(handler).create({ });`;
  const files: Partial<Record<string, string>> = {
    [handler]: source,
    [contract]: `
      import type { Contract } from '../../lib/contract';
      enum Tier { Free = 'free' }
      interface Rule { tier: Tier; children?: Rule[] }
      export declare const plan: Contract<{ name: string; rule: Rule }, {}, {}, never>;`,
  };
  const readFile = (file: string) => files[join(file)] ?? ts.sys.readFile(file);
  const service = ts.createLanguageService({
    getCompilationSettings: () => ({ strict: true, declaration: true, module: ts.ModuleKind.NodeNext, types: [] }),
    getScriptFileNames: () => [handler],
    getScriptVersion: () => '1',
    getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(readFile(file) ?? ''),
    getCurrentDirectory: () => __dirname,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    fileExists: (file) => readFile(file) !== undefined,
    readFile,
  });

  const completions = service.getCompletionsAtPosition(handler, source.lastIndexOf('}'), {});

  expect(completions?.entries.map(({ name }) => name)).toEqual(['name', 'rule']);
  expect(service.getSemanticDiagnostics(handler).map(({ messageText }) => messageText)).toEqual([]);
}, 60_000);
