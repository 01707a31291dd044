/** The samples that the README, the guide and the examples show are safe to copy. */
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { parseCodeBlocks } from './code-blocks';
import { loadSample } from './in-process-stack';
import { toRecord } from '../../../lambda/shared/values';
import { LocalResource, succeeded } from '../../../local';
import { ERRORS } from '../../../src/private/warnings';

const ROOT = path.join(__dirname, '..', '..', '..');

function listFiles(folder: string): string[] {
  return readdirSync(path.join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    if (/^(?:node_modules|cdk\.out|assets|lib|dist|\..*)$/.test(entry.name)) return [];
    return entry.isDirectory() ? listFiles(`${folder}/${entry.name}`) : `${folder}/${entry.name}`;
  });
}

const FILES = ['README.md', 'python/README.md', 'API.md', ...['docs', 'examples', 'demo'].flatMap(listFiles)];
const SAMPLES = FILES.filter((file) => /\.(?:md|[cm]?[jt]s|py)$/.test(file)).flatMap((file) => {
  const text = readFileSync(path.join(ROOT, file), 'utf8');
  const samples = file.endsWith('.md') ? parseCodeBlocks(text).map(({ code }) => code) : [text];
  return samples.map((code) => ({ place: `${file}: ${code.split('\n')[0]}`, code }));
});
const HANDLERS = SAMPLES.filter(({ code }) => /= define(?:Named)?Handler\(|^@handler\.(?:apply|create)/m.test(code));

/** Returns the places of the handlers that match the first pattern but not the second. */
function findWithout(feature: RegExp, needed: RegExp): string[] {
  const handlers = HANDLERS.filter(({ code }) => feature.test(code));
  expect(handlers).not.toEqual([]);
  return handlers.filter(({ code }) => !needed.test(code)).map(({ place }) => place);
}

test('only the sample that renames a stack acknowledges an error of synthesis', () => {
  const error = new RegExp(`(?<=cdk-custom-resource-kit:)(?:${Object.keys(ERRORS).join('|')})\\b`, 'g');

  const found = SAMPLES.flatMap(({ place, code }) => code.match(error)?.map((id) => [place.split(':')[0], id]) ?? []);

  expect(found).toEqual([['docs/operate/renaming.md', 'valueNotMoved']]);
});

test('no page, sample or message advises acknowledging on a stack, which would also hide later errors', () => {
  const call = /\.of\((?:this|self|app|\w*stack|Stack\.of\(\w+\))\)\s*\.acknowledge/i;
  const advice = /(?:acknowledge|Annotations of)[^.\n]* (?:on|or) (?:[\w']+ ){1,2}(?:stack|app)\b/i;
  // The generated pages come from the code and from that script.
  const files = [
    ...FILES.filter((file) => !/^(?:API\.md|docs\/(?:archive|reference))/.test(file)),
    ...['src', 'local/check', 'python/custom_resource_kit'].flatMap(listFiles),
    'scripts/generate/warnings-page.ts',
  ];

  const found = files.flatMap((file) => {
    const text = readFileSync(path.join(ROOT, file), 'utf8');
    return [call, advice].flatMap((pattern) => pattern.exec(text)?.map((words) => `${file}: ${words}`) ?? []);
  });

  expect(found).toEqual([]);
});

test('each handler with update has read, or a thing that was deleted by hand would get its stack stuck', () => {
  expect(findWithout(/^\s*update[:(]|^@handler\.update/m, /^\s*read[:(]|^@handler\.read/m)).toEqual([]);
});

test('each Python handler with replace_on is named or has a checkpoint, or a failed replacement would orphan its thing', () => {
  expect(findWithout(/replace_on=/, /NamedHandler\(|request\.checkpoint\(/)).toEqual([]);
});

// ../../runtimes/python/module/test_guide.py does the same for the samples in Python.
test.each([
  ['write/handlers.md', 'dns-record.handler.ts', undefined],
  ['operate/moving-from-aws-cdk-lib.md', 'moved-record.handler.ts', '7c9e6679-7425-40de-944b-e07fc1f90ae7'],
])('in %s, %s deletes the new thing if a replacement fails after it has returned', async (page, file, movedId) => {
  const records = new Map<string, unknown>(movedId === undefined ? [] : [['www', {}]]);
  const handler = loadSample(page, file, {
    findRecord: async (name: string) => records.get(name),
    putRecord: async (name: string, record: unknown) => void records.set(name, record),
    deleteRecord: async (name: string) => void records.delete(name),
  });
  const { handlers } = handler.kind!;
  const { create } = handlers;
  const createLarge: typeof create = async (request) => ({
    ...toRecord(await create(request)),
    outputs: { large: request.requestType === 'Update' ? 'x'.repeat(5000) : '' },
  });
  Object.assign(handlers, { create: createLarge });
  const resource = new LocalResource(handler);
  const properties = { name: 'www', value: '192.0.2.1' };
  if (movedId === undefined) succeeded(await resource.create(properties));
  else await resource.importThing(movedId, properties);

  const result = await resource.update({ ...properties, name: 'shop' });

  expect(result).toMatchObject({ reason: expect.stringContaining('limit is 4096'), rollback: { status: 'SUCCESS' } });
  expect([...records.keys()]).toEqual(['www']);
});
