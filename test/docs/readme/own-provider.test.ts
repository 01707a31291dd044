/** The construct of docs/providers/providers.md that brings its provider. readme.nightly.test.ts compiles it. */
import { Template } from 'aws-cdk-lib/assertions';
import { transformSync } from 'esbuild';
import * as z from 'zod';
import { parseCodeBlocks } from './code-blocks';
import { readPage } from './in-process-stack';
import * as kit from '../../../src';
import { defineResource } from '../../../src/contract';
import * as typed from '../../../src/typed';
import { aFolder, aStack, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

const SAMPLE = parseCodeBlocks(readPage('providers/providers.md')).find(({ code }) => code.startsWith('// user.ts'));
const MODULES: Record<string, object> = {
  'cdk-custom-resource-kit': kit,
  'cdk-custom-resource-kit/typed': typed,
  './database-user.contract': {
    databaseUser: defineResource({ resourceType: 'Custom::DatabaseUser', properties: z.object({ name: z.string() }) }),
  },
};

function synthesize(source: string, names: readonly string[]): Template {
  const loaded: { exports: any } = { exports: {} };
  const folder = aFolder({ 'database-user.handler.ts': 'export const handler = async () => {};' });
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs' });
  const load = (name: string) => MODULES[name] ?? jest.requireActual(name);
  new Function('module', 'require', '__dirname', code)(loaded, load, folder);

  const stack = aStack();
  for (const name of names) new loaded.exports.User(stack, name, { name });
  return Template.fromStack(stack);
}

/** Lists the users that CloudFormation deletes before it deletes a policy with the grant. */
function listGranted(template: Template): string[] {
  const { Resources } = template.toJSON();
  const hasGrant = (id: string): boolean => JSON.stringify(Resources[id]).includes('secretsmanager:GetSecretValue');
  return Object.values(template.findResources('Custom::DatabaseUser'))
    .filter(({ DependsOn }) => DependsOn.some(hasGrant))
    .map(({ Properties }) => Properties.name);
}

test('three users share one provider', () => {
  const users = synthesize(SAMPLE?.code ?? '', ['ann', 'bob', 'cy']).findResources('Custom::DatabaseUser');

  const tokens = Object.values(users).map(({ Properties }) => JSON.stringify(Properties.ServiceToken));
  expect([tokens.length, new Set(tokens).size]).toEqual([3, 1]);
});

test('each user keeps its grant after another one is removed', () => {
  expect(listGranted(synthesize(SAMPLE?.code ?? '', ['ann', 'bob', 'cy']))).toEqual(['ann', 'bob', 'cy']);
  expect(listGranted(synthesize(SAMPLE?.code ?? '', ['bob', 'cy']))).toEqual(['bob', 'cy']);
});

test("users that rely on another's grant lose it with that one", () => {
  const onlyAnn = SAMPLE?.code.replace('Secret.from', "if (id === 'ann') Secret.from") ?? '';

  expect(listGranted(synthesize(onlyAnn, ['ann', 'bob', 'cy']))).toContain('ann');
  expect(listGranted(synthesize(onlyAnn, ['bob', 'cy']))).toEqual([]);
});
