/** Follows the advice for named handlers, with the printed DNS handler. Some tests ignore it, to show that it is needed. */
import { createHash } from 'node:crypto';
import { parseCodeBlocks } from './code-blocks';
import { aRecord, DNS_HANDLER, DnsService, edit, findAdvisedMark, VALUE } from './dns-service';
import { InProcessStack, readPage, RETAIN } from './in-process-stack';

const BLOCKS = parseCodeBlocks(readPage('write/replacement-and-ownership.md'));
const findBlock = (language: string): string => BLOCKS.filter((one) => one.language === language).at(-1)?.code ?? '';

const WWW = { name: 'www' };
const OTHER_VALUE = '192.0.2.2';

async function aDeployedStack(code = DNS_HANDLER, resources: Record<string, unknown> = aRecord(WWW)) {
  const dns = new DnsService();
  const stack = new InProcessStack(dns.load(code));
  expect(await stack.deploy(resources)).toBe('CREATE_COMPLETE');
  return { dns, stack };
}

describe('the table of edits', () => {
  test.each([
    ['a new value', { ...WWW, value: OTHER_VALUE }, ['www', OTHER_VALUE]],
    ['a new name', { name: 'shop' }, ['shop', VALUE]],
  ])('%s is rolled back, and then deployed', async (_edit, properties, [name, value]) => {
    const { dns, stack } = await aDeployedStack();

    expect(await stack.deploy(aRecord(properties), { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([...dns.records]).toMatchObject([['www', { value: VALUE }]]);

    expect(await stack.deploy(aRecord(properties))).toBe('UPDATE_COMPLETE');
    expect([...dns.records]).toMatchObject([[name, { value }]]);
  });

  test.each([
    ['a name that is taken', aRecord({ name: 'shop' })],
    ['another spelling of its name', aRecord({ name: 'WWW.' })],
    ['another logical ID', { Renamed: aRecord(WWW).Record }],
  ])('%s fails, and changes nothing', async (_edit, resources) => {
    const { dns, stack } = await aDeployedStack();
    dns.records.set('shop', { value: OTHER_VALUE, comment: 'another team' });
    const before = JSON.stringify([...dns.records]);

    expect(await stack.deploy(resources)).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(JSON.stringify([...dns.records])).toBe(before);
  });

  test('the next Update creates a record that was deleted manually', async () => {
    const { dns, stack } = await aDeployedStack();
    dns.records.clear();

    expect(await stack.deploy(aRecord({ ...WWW, value: OTHER_VALUE }))).toBe('UPDATE_COMPLETE');

    expect(dns.listNames()).toEqual(['www']);
  });
});

describe('find returns undefined exactly if nothing exists', () => {
  const ignoresErrors = edit(DNS_HANDLER, /api\.findRecord\(.*\)/, '$&.catch(() => undefined)');
  const needsMark = edit(DNS_HANDLER, 'return record &&', 'return record?.comment &&');

  test.each([
    ['is kept in an outage', DNS_HANDLER, true, OTHER_VALUE],
    ['is overwritten if find ignores the error', ignoresErrors, true, VALUE],
    ['is kept without a mark', DNS_HANDLER, false, OTHER_VALUE],
    ['is overwritten if find needs a mark', needsMark, false, VALUE],
  ])("another owner's record %s", async (_name, code, hasOutage, value) => {
    const { dns, stack } = await aDeployedStack(code, {});
    dns.records.set('www', { value: OTHER_VALUE });
    if (hasOutage) dns.findRecord.mockRejectedValueOnce(new Error('The service is unavailable.'));

    await stack.deploy(aRecord(WWW));

    expect(dns.records.get('www')?.value).toBe(value);
  });

  test.each([
    ['is repeated, and deletes the record', DNS_HANDLER, []],
    ['orphans the record if find ignores the error', ignoresErrors, ['www']],
  ])('a Delete in an outage %s', async (_name, code, left) => {
    const { dns, stack } = await aDeployedStack(code);
    dns.findRecord.mockRejectedValueOnce(new Error('The service is unavailable.'));

    await stack.deploy({});

    expect(dns.listNames()).toEqual(left);
  });
});

describe('replaceOn lists what find looks up', () => {
  test('a permanent property is rejected by the printed comparison, and the advised new name succeeds', async () => {
    const found = edit(DNS_HANDLER, 'mark: record.comment', '$&, type: record.type');
    const compared = edit(found, 'shortOwner }) => {', `shortOwner }, found) => { ${findBlock('js')}`);
    const code = edit(compared, 'comment: shortOwner', '$&, type: properties.type');
    const { dns, stack } = await aDeployedStack(code, aRecord({ ...WWW, type: 'A' }));

    const status = await stack.deploy(aRecord({ ...WWW, type: 'TXT' }), { code: dns.load(code) });

    expect([status, stack.reason]).toEqual(['UPDATE_ROLLBACK_COMPLETE', expect.stringContaining('cannot change')]);
    expect([...dns.records]).toMatchObject([['www', { type: 'A' }]]);

    expect(await stack.deploy(aRecord({ name: 'notes', type: 'TXT' }))).toBe('UPDATE_COMPLETE');
    expect([...dns.records]).toMatchObject([['notes', { type: 'TXT' }]]);
  });

  test('a listed property that find ignores cannot change', async () => {
    const { dns, stack } = await aDeployedStack(edit(DNS_HANDLER, "['name']", "['name', 'value']"));

    expect(await stack.deploy(aRecord({ ...WWW, value: OTHER_VALUE }))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect([...dns.records]).toMatchObject([['www', { value: VALUE }]]);
  });
});

describe('the marked part is created first, and deleted last', () => {
  const MARKED = 'await api.putRecord(properties.name, { value: properties.value, comment: shortOwner });';
  const ALIAS = 'await api.putRecord(`alias.${properties.name}`, { value: properties.value });';
  const withAlias = (steps: readonly string[]): string =>
    edit(
      edit(DNS_HANDLER, /await api\.putRecord.*/, steps.join('\n')),
      /=> api\.deleteRecord.*/,
      '=> { await api.deleteRecord(`alias.${properties.name}`); await api.deleteRecord(properties.name); },',
    );
  const failSecondWrite = (dns: DnsService, fail: () => never): void => {
    dns.putRecord.mockImplementationOnce(async (name, record) => void dns.records.set(name, record));
    dns.putRecord.mockImplementationOnce(fail);
  };

  test.each([
    ['deletes the new thing', [MARKED, ALIAS], []],
    ['orphans a part that came before the mark', [ALIAS, MARKED], ['alias.www']],
  ])('a failed second step %s', async (_name, steps, left) => {
    const { dns, stack } = await aDeployedStack(withAlias(steps), {});
    failSecondWrite(dns, () => {
      throw new Error('The service is unavailable.');
    });

    expect(await stack.deploy(aRecord(WWW))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(dns.listNames()).toEqual(left);
  });

  test('after a kill, the next deployment adopts the thing, and finishes it', async () => {
    const { dns, stack } = await aDeployedStack(withAlias([MARKED, ALIAS]), {});
    failSecondWrite(dns, () => stack.kill());
    expect(await stack.deploy(aRecord(WWW))).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(dns.listNames()).toEqual(['www']);

    expect(await stack.deploy(aRecord(WWW))).toBe('UPDATE_COMPLETE');

    expect(dns.listNames()).toEqual(['www', 'alias.www']);
  });

  test('a Delete that fails halfway is repeated, and deletes the rest', async () => {
    const { dns, stack } = await aDeployedStack(withAlias([MARKED, ALIAS]));
    dns.deleteRecord.mockImplementationOnce(async (name) => void dns.records.delete(name));
    dns.deleteRecord.mockRejectedValueOnce(new Error('The service is unavailable.'));

    expect(await stack.deploy({})).toBe('UPDATE_COMPLETE');

    expect(dns.listNames()).toEqual([]);
  });
});

describe('the mark that the reason shows', () => {
  const wanted = aRecord({ ...WWW, value: OTHER_VALUE });

  test('is in the quoted message', async () => {
    const { dns, stack } = await aDeployedStack();
    dns.setComment('www', undefined);

    await stack.deploy(wanted);

    expect(stack.reason).toContain(findBlock('text').replace('…\n', findAdvisedMark(stack.reason) ?? '…'));
  });

  test.each([
    ['missing', undefined],
    ['edited', 'Ask the shop team.'],
  ])('frees a rollback that is stuck because the mark is %s', async (_how, comment) => {
    const { dns, stack } = await aDeployedStack();
    dns.setComment('www', comment);
    expect(await stack.deploy(wanted, { code: dns.load(DNS_HANDLER) })).toBe('UPDATE_ROLLBACK_FAILED');

    dns.setComment('www', findAdvisedMark(stack.reason));

    expect((await stack.cloud.continueUpdateRollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(await stack.deploy(wanted)).toBe('UPDATE_COMPLETE');
    expect([...dns.records]).toMatchObject([['www', { value: OTHER_VALUE }]]);
    await stack.cloud.destroy();
    expect(dns.listNames()).toEqual([]);
  });
});

test('a record that has been given the short mark of physical-ids.md is adopted', async () => {
  const { dns, stack } = await aDeployedStack();
  const [stackArn] = /^.*(?=\/)/.exec(stack.cloud.requests[0]?.StackId ?? '') ?? [];
  const comment = createHash('sha256').update(`${stackArn}/Shop`).digest('hex').slice(0, 32);
  dns.records.set('shop', { value: OTHER_VALUE, comment });

  expect(await stack.deploy({ Shop: aRecord({ name: 'shop' }, RETAIN).Record })).toBe('UPDATE_COMPLETE');

  expect([...dns.records]).toEqual([['shop', { value: VALUE, comment }]]);
});

test("changing-a-handler.md: a constant becomes a part of the name in that page's steps, without read", async () => {
  const before = DNS_HANDLER.replaceAll(
    'String(properties.name)',
    "properties.name + '.' + (properties.zone ?? 'east')",
  );
  const { dns, stack } = await aDeployedStack(before);
  const east = aRecord({ ...WWW, zone: 'east' });

  const statuses = [
    await stack.deploy(east),
    await stack.deploy(east, { code: dns.load(edit(before, "['name']", "['name', 'zone']")) }),
    await stack.deploy(aRecord({ ...WWW, zone: 'west' }), { siblingFails: true }),
  ];

  expect(statuses).toEqual(['UPDATE_COMPLETE', 'UPDATE_COMPLETE', 'UPDATE_ROLLBACK_COMPLETE']);
  expect(dns.listNames()).toEqual(['www.east']);
  expect(await stack.deploy(aRecord({ ...WWW, zone: 'west' }))).toBe('UPDATE_COMPLETE');
  expect(dns.listNames()).toEqual(['www.west']);
});

test('rare-losses.md: without a rollback, going back to the name of a failed Create deletes its thing', async () => {
  const outcomes = [];
  for (const finishes of [false, true]) {
    const { dns, stack } = await aDeployedStack(DNS_HANDLER, {});
    dns.putRecord.mockImplementationOnce(async (name, record) => {
      dns.records.set(name, record);
      throw new Error('The connection was lost.');
    });
    await stack.deploy(aRecord(WWW), { noRollback: true });
    await stack.deploy(aRecord({ name: 'shop' }), { noRollback: true, siblingFails: !finishes });

    outcomes.push([await stack.deploy(aRecord(WWW), { noRollback: true }), dns.listNames()]);
  }

  expect(outcomes).toEqual([
    ['UPDATE_COMPLETE', []],
    ['UPDATE_COMPLETE', ['www']],
  ]);
});
