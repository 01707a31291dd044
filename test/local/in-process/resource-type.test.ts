import * as v from 'valibot';
import { defineHandler } from '../../../lambda/runtime';
import { LocalResource } from '../../../local';
import { defineResource } from '../../../src/contract';
import { check } from '../check/support/run';

const notes = new Map<string, string>();
const inner = defineHandler(
  defineResource({ resourceType: 'Custom::Note', properties: v.object({ text: v.string() }) }),
  {
    apply: async ({ physicalResourceId, properties }) => void notes.set(physicalResourceId, properties.text),
    delete: async ({ physicalResourceId }) => void notes.delete(physicalResourceId),
  },
);
/** What middy and error trackers return. */
const wrapped = async (event: unknown, context: unknown) => inner(event, context);

const ADVICE = /^(?![^]*ServiceToken)[^]*handles Custom::Note.* the option resourceType/;

test('the check of a wrapped handler names resourceType, and passes with it', async () => {
  const options = { examples: [{ text: 'a' }, { text: 'b' }], observe: (id: string) => notes.get(id) };

  expect((await check(wrapped, options)).report).toMatch(ADVICE);
  expect((await check(wrapped, { ...options, resourceType: 'Custom::Note' })).verdict).toBe('no-bug');
});

test('a LocalResource with a wrapped handler names resourceType, and succeeds with it', async () => {
  const create = async (resourceType?: string) => new LocalResource(wrapped, { resourceType }).create({ text: 'a' });

  expect((await create()).reason).toMatch(ADVICE);
  expect((await create('Custom::Note')).status).toBe('SUCCESS');
});

test('a test of another type gets the reason of a deployed stack', async () => {
  const { reason } = await new LocalResource(wrapped, { resourceType: 'Custom::Other' }).create({ text: 'a' });

  expect(reason).toContain('ServiceToken');
});
