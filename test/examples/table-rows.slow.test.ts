/** The synthesis of examples/table-rows. test/emulators/ministack deploys and checks it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import { parseRows } from '../../examples/table-rows/rows';
import { PlansStack } from '../../examples/table-rows/stack';
import { ResourceProvider, TypedCustomResource } from '../../src';
import { aFolder, aHandler, removeTemporaryFolders } from '../src/support';

afterAll(removeTemporaryFolders);

/** 180 KB. */
const ROWS = Array.from({ length: 500 }, (_, index) => ({ id: `plan-${index}`, note: 'x'.repeat(335) }));

function createStack(content: string | Buffer): Stack {
  const plansFile = join(aFolder({}), 'plans.json');
  writeFileSync(plansFile, content);
  return new PlansStack(new App({ outdir: aFolder({}) }), 'Plans', { plansFile });
}

const findWarnings = (stack: Stack, id: string) =>
  Annotations.fromStack(stack).findWarning('*', Match.stringLikeRegexp(id));

test('500 rows as properties cause a warning that leads to the recipe', () => {
  const stack = new Stack(new App({ outdir: aFolder({}) }), 'Plans');
  const provider = new ResourceProvider(stack, 'Provider', { handler: aHandler() });
  new TypedCustomResource(stack, 'Rows', { provider, resourceType: 'Custom::TableRows', properties: { rows: ROWS } });

  expect(findWarnings(stack, 'cdk-custom-resource-kit:largeProperties')).toMatchObject([
    { entry: { data: expect.stringContaining('docs/recipes/rows-from-a-file.md') } },
  ]);
});

test('500 rows in a file cause no warning', () => {
  expect(findWarnings(createStack(JSON.stringify(ROWS)), 'cdk-custom-resource-kit:')).toEqual([]);
});

test('another file gets another policy, so a rollback may still read the old file', () => {
  const listReaders = (content: string) =>
    Object.entries(Template.fromStack(createStack(content)).findResources('AWS::IAM::ManagedPolicy'))
      .filter(([, policy]) => JSON.stringify(policy).includes('s3:GetObject'))
      .map(([logicalId]) => logicalId);

  expect(new Set([...listReaders('[]'), ...listReaders('[{ "id": "free" }]')]).size).toBe(2);
});

test('a file may have a byte order mark and CRLF', () => {
  const rows = parseRows(Buffer.from('\uFEFF[\r\n  { "id": "café", "projects": 3 }\r\n]\r\n'), 'plans.json');

  expect([...rows.values()]).toEqual([{ id: 'café', projects: 3 }]);
});

test.each([
  ['a repeated ID', '[{ "id": "a" }, { "id": "a" }]', /two rows with the ID "a"/],
  ['a row without an ID', '[{ "id": "a" }, {}]', /\[1\]\.id/],
  ['a nested value', '[{ "id": "a", "tags": [] }]', /a string, a number or a boolean.*\[0\]\.tags/s],
  ['a number that would be rounded', '[{ "id": "a", "n": 9007199254740993 }]', /Too big.*\[0\]\.n/s],
  ['an ownership mark', '[{ "id": "a", "managedBy": "me" }]', /managedBy is reserved/],
  ['no content', '', /plans\.json must be JSON/],
  ['UTF-16', Buffer.from('\uFEFF[]', 'utf16le'), /plans\.json must be JSON in UTF-8/],
])('a file with %s fails synthesis', (_, content, cause) => {
  expect(() => createStack(content)).toThrow(cause);
});
