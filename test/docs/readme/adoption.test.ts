/** Follows "Adopt an existing thing" in docs/write/handlers.md. */
import { aRecord, DNS_HANDLER, DnsService, findAdvisedMark, VALUE } from './dns-service';
import { InProcessStack, RETAIN } from './in-process-stack';

const OLD_VALUE = '192.0.2.2';

/** Deploys a resource for an existing record, and stores the mark that the error shows. */
async function aMarkedRecord(comment: string | undefined, attributes?: object) {
  const dns = new DnsService();
  dns.records.set('www', { value: OLD_VALUE, comment });
  const stack = new InProcessStack(dns.load(DNS_HANDLER));
  const resources = aRecord({ name: 'www' }, attributes);
  await stack.deploy({});

  expect(await stack.deploy(resources)).toBe('UPDATE_ROLLBACK_COMPLETE');
  expect([...dns.records]).toEqual([['www', { value: OLD_VALUE, comment }]]);

  dns.setComment('www', findAdvisedMark(stack.reason));
  return { dns, stack, resources };
}

test.each([
  ['no mark', undefined],
  ["another stack's mark", '0123456789abcdef0123456789abcdef'],
])('a record with %s is adopted once it has the mark that the error shows', async (_name, comment) => {
  const { dns, stack, resources } = await aMarkedRecord(comment, RETAIN);

  expect(await stack.deploy(resources)).toBe('UPDATE_COMPLETE');

  expect([...dns.records]).toMatchObject([['www', { value: VALUE }]]);
});

test.each([
  ['keeps an adopted record with RETAIN', RETAIN, ['www']],
  ['deletes an adopted record without RETAIN', undefined, []],
])('a rollback %s', async (_name, attributes, left) => {
  const { dns, stack, resources } = await aMarkedRecord(undefined, attributes);

  expect(await stack.deploy(resources, { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');

  expect(dns.listNames()).toEqual(left);
});
