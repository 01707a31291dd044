/** Follows "From 0.10.0" in docs/archive/earlier-versions.md. test_guide.py does the same for Python. */
import { aRecord, DNS_HANDLER, DNS_HANDLER_0_10_0, DnsService, edit, VALUE } from './dns-service';
import { InProcessStack, RETAIN } from './in-process-stack';

// `defineHandler` warns of the handler without `read`.
beforeAll(() => void jest.spyOn(console, 'warn').mockReturnValue());
afterAll(() => jest.restoreAllMocks());

async function aDeployedStack(code = DNS_HANDLER_0_10_0, policy = {}) {
  const dns = new DnsService();
  const stack = new InProcessStack(dns.load(code));
  expect(await stack.deploy(aRecord({ name: 'shop' }, policy))).toBe('CREATE_COMPLETE');
  return { dns, stack };
}

describe.each([
  ['without a removal policy', {}, ['store']],
  ['with RETAIN', RETAIN, ['shop', 'store']],
])('%s', (_policy, policy, left) => {
  test.each(['Shop', 'shop.'])('the rename to "%s" fails, and one to a free name succeeds', async (name) => {
    const { dns, stack } = await aDeployedStack(DNS_HANDLER_0_10_0, policy);

    expect(await stack.deploy(aRecord({ name, value: '192.0.2.2' }, policy))).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([...dns.records]).toMatchObject([['shop', { value: VALUE }]]);

    expect(await stack.deploy(aRecord({ name: 'store' }, policy))).toBe('UPDATE_COMPLETE');
    expect(dns.listNames()).toEqual(left);
  });
});

describe.each([
  { what: 'without read', name: 'Shop', change: (code: string) => code.replace(/^ {2}read:[^]*?^ {2}\},\n/m, '') },
  {
    what: 'with a strict lookup',
    name: 'Shop',
    change: (code: string) => code.replace(/api\.findRecord\(/g, 'api.records.get('),
  },
  { what: 'to a trailing space', name: 'shop ', change: (code: string) => code },
])('a rename $what', ({ name, change }) => {
  const earlier = change(DNS_HANDLER_0_10_0);

  test('fails, and keeps the record', async () => {
    const { dns, stack } = await aDeployedStack(earlier);

    expect(await stack.deploy(aRecord({ name }))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(dns.listNames()).toEqual(['shop']);
  });

  test('keeps the record after the switch to a named handler', async () => {
    const { dns, stack } = await aDeployedStack(earlier);
    await stack.deploy(aRecord({ name: 'shop' }), { code: dns.load(change(DNS_HANDLER)) });

    await stack.deploy(aRecord({ name }));

    expect(dns.listNames()).toEqual(['shop']);
  });
});

describe('if the service ignores another difference, a rename', () => {
  const ignoreHyphens = (code: string): string =>
    code.replace(/(api\.\w+Record\()(name|String\(properties\.name\))/g, "$1$2.replaceAll('-', '')");

  test.each([
    ['still deletes the record', DNS_HANDLER_0_10_0, {}, []],
    ['keeps a retained record', DNS_HANDLER_0_10_0, RETAIN, ['shop']],
    ['keeps the record of a named handler', DNS_HANDLER, {}, ['shop']],
  ])('%s', async (_name, code, policy, left) => {
    const { dns, stack } = await aDeployedStack(ignoreHyphens(code), policy);

    await stack.deploy(aRecord({ name: 'sh-op' }, policy));

    expect(dns.listNames()).toEqual(left);
  });
});

describe('the switch to a named handler', () => {
  test.each(['shortOwner', 'owner'])('keeps the record, its ID and its %s, even in a rollback', async (form) => {
    const { dns, stack } = await aDeployedStack(DNS_HANDLER_0_10_0.replaceAll('shortOwner', form));
    const comment = dns.records.get('shop')?.comment;
    const changed = aRecord({ name: 'shop', value: '192.0.2.2' });
    const code = dns.load(DNS_HANDLER.replaceAll('shortOwner', form));

    expect(await stack.deploy(changed, { code, siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([...dns.records]).toEqual([['shop', { value: VALUE, comment }]]);

    expect(await stack.deploy(changed, { code })).toBe('UPDATE_COMPLETE');
    expect([...dns.records]).toEqual([['shop', { value: '192.0.2.2', comment }]]);
    expect(stack.cloud.requests.slice(1)).toMatchObject(
      Array(3).fill({ RequestType: 'Update', PhysicalResourceId: 'shop' }),
    );

    expect(await stack.deploy(aRecord({ name: 'store' }))).toBe('UPDATE_COMPLETE');
    expect(dns.listNames()).toEqual(['store']);
  });

  test.each([
    ['deletes the new record if the upgrade came first', DNS_HANDLER_0_10_0, ['shop']],
    [
      'orphans it with the `owns` of 0.10.0, which compares all 32 digits',
      edit(
        DNS_HANDLER_0_10_0,
        /owns \}\) => \{(\n.*\n.*)owns\(existing\?\.comment\)\) await/,
        'shortOwner }) => {$1existing?.comment === shortOwner) await',
      ),
      ['shop', 'store'],
    ],
  ])('the rollback of a switch with a rename %s', async (_name, earlier, left) => {
    const { dns, stack } = await aDeployedStack(earlier);

    const status = await stack.deploy(aRecord({ name: 'store' }), { code: dns.load(DNS_HANDLER), siblingFails: true });

    expect([status, dns.listNames()]).toEqual(['UPDATE_ROLLBACK_COMPLETE', left]);
  });
});

describe('rare-losses.md: after the switch, a deployment without rollback renames the record, and fails', () => {
  const FAILING = { noRollback: true, siblingFails: true };

  async function aFailedRename() {
    const dns = new DnsService();
    const stack = new InProcessStack(dns.load(DNS_HANDLER_0_10_0), { failedUpdateWithoutRollback: 'kept' });
    await stack.deploy(aRecord({ name: 'shop' }));
    await stack.deploy(aRecord({ name: 'shop' }), { code: dns.load(DNS_HANDLER) });
    expect(await stack.deploy(aRecord({ name: 'store' }), FAILING)).toBe('UPDATE_FAILED');
    return { dns, stack };
  }

  test('going back keeps the record', async () => {
    const { dns, stack } = await aFailedRename();

    expect(await stack.deploy(aRecord({ name: 'shop' }), { noRollback: true })).toBe('UPDATE_COMPLETE');

    expect(dns.listNames()).toEqual(['shop']);
  });

  describe.each([
    ['deletes the record', false, false],
    ['keeps the record after cdk rollback', true, true],
  ])('%s', (_name, rollsBackFirst, isKept) => {
    test('if you go back in another spelling', async () => {
      const { dns, stack } = await aFailedRename();
      if (rollsBackFirst) await stack.cloud.rollback();

      await stack.deploy(aRecord({ name: 'Shop' }), { noRollback: true });

      expect(dns.records.has('shop')).toBe(isKept);
    });

    test('if going back fails too, and is rolled back', async () => {
      const { dns, stack } = await aFailedRename();
      if (rollsBackFirst) await stack.cloud.rollback();
      dns.putRecord.mockRejectedValueOnce(new Error('The service is unavailable.'));

      await stack.deploy(aRecord({ name: 'shop', value: '192.0.2.2' }), FAILING);
      await stack.cloud.rollback();

      expect(dns.records.has('shop')).toBe(isKept);
    });
  });
});
