/** The handler for a REST API in docs/write/assigned-ids.md, and that page's advice, over real HTTP. */
import { aResource, InProcessStack, readPage } from './in-process-stack';
import { MonitorApi } from './monitor-api';
import { loadHandler, loadModule, readSample } from './samples';
import { UserProject } from './user-project';
import { checkHandler } from '../../../local';

const PAGE = 'write/assigned-ids.md';
const HANDLER = readSample(PAGE, 'monitor.handler.ts');
const SHOP = { region: 'eu', url: 'https://example.com' };

const project = new UserProject();
let api: MonitorApi;

beforeEach(async () => {
  api = await new MonitorApi().start();
  process.env.API_URL = api.url;
});
afterEach(async () => api.close());
afterAll(() => project.remove());

const load = (code: string) =>
  loadHandler(code, { './monitor.contract': loadModule(readSample(PAGE, 'monitor.contract.ts')) });

const aMonitor = (change = {}) => ({ Monitor: aResource({ ...SHOP, ...change }, { Type: 'Custom::Monitor' }) });

async function aDeployedStack(code = HANDLER): Promise<InProcessStack> {
  const stack = new InProcessStack(load(code));
  expect(await stack.deploy(aMonitor())).toBe('CREATE_COMPLETE');
  return stack;
}

test("the handler passes every rule of the page's check, which runs as printed", async () => {
  for (const file of ['monitor.contract.ts', 'monitor.handler.ts', 'monitor.check.ts']) {
    project.write(file, readSample(PAGE, file).replace('http://127.0.0.1:8080', api.url));
  }

  const result = await project.run([require.resolve('tsx/cli'), 'monitor.check.ts']);

  expect(result).toMatchObject({ status: 0, stdout: 'Checked 15 of 15 rules.\n' });
  expect(api.monitors.size).toBe(0);
});

test('the next Update creates a monitor that was deleted manually', async () => {
  const stack = await aDeployedStack();
  api.monitors.clear();

  expect(await stack.deploy(aMonitor({ seconds: 5 }))).toBe('UPDATE_COMPLETE');

  expect([...api.monitors.values()]).toMatchObject([{ id: 1002, seconds: 5 }]);
});

test('a new logical ID replaces the monitor', async () => {
  const stack = await aDeployedStack();

  expect(await stack.deploy({ Renamed: aMonitor().Monitor })).toBe('UPDATE_COMPLETE');

  expect([...api.monitors.keys()]).toEqual([1002]);
});

describe('an outage during update and read', () => {
  test.each([{ status: 503 }, { status: 429 }, { status: 401 }, { status: 200, isLost: true }])(
    'with %j fails the deployment, and keeps the monitor',
    async (failure) => {
      const stack = await aDeployedStack();
      api.outage = [failure, failure];

      expect(await stack.deploy(aMonitor({ seconds: 5 }))).toBe('UPDATE_ROLLBACK_COMPLETE');

      expect([...api.monitors.values()]).toMatchObject([{ id: 1001, seconds: 60 }]);
    },
  );

  test('that also fails the rollback keeps the monitor, and the rollback can be continued', async () => {
    const stack = await aDeployedStack();
    api.outage = Array.from({ length: 100 }, () => ({ status: 503 }));
    expect(await stack.deploy(aMonitor({ seconds: 5 }))).toBe('UPDATE_ROLLBACK_FAILED');

    api.outage = [];

    expect(await stack.cloud.continueUpdateRollback()).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
    expect([...api.monitors.values()]).toMatchObject([{ id: 1001, seconds: 60 }]);
  });

  test('deletes a monitor without a mark if read ignores every error', async () => {
    api.storesNotes = false;
    const stack = await aDeployedStack(HANDLER.replace('.catch(ignore404)', '.catch(() => undefined)'));
    api.outage = [{ status: 503 }, { status: 503 }];

    expect(await stack.deploy(aMonitor({ seconds: 5 }))).toBe('UPDATE_COMPLETE');

    expect([...api.monitors.keys()]).toEqual([1002]);
  });
});

test("a handler whose IDs include a parent passes the check with the page's guard", async () => {
  const guard = /begin `read` and `observe` with `(.+?)`/.exec(readPage(PAGE))?.[1];
  const withParent = HANDLER.replace('String(saved.id)', "saved.region + '/monitors/' + saved.id");
  const unguarded = withParent.replaceAll('/monitors/${id}', '/${id}');
  const guarded = unguarded.replace('const found', `${guard} const found`);
  const examples = [SHOP, { ...SHOP, seconds: 5 }, { ...SHOP, region: 'us' }];
  const options = { examples, onReport: () => {} };

  await expect(checkHandler(load(unguarded), options)).rejects.toThrow('The thing "eu" of examples[0] already exists');
  await expect(checkHandler(load(guarded), options)).resolves.toMatchObject({ verdict: 'no-bug' });
  expect(api.monitors.size).toBe(0);
});

test("a handler that treats a monitor without its mark as a 404 keeps another owner's monitor with the same ID", async () => {
  const callOwn = `async function callOwn(owns, method, path, signal, body) {
    const { note } = await call('GET', path, signal);
    if (!owns(note)) throw Object.assign(new Error('not found'), { status: 404 });
    return call(method, path, signal, body);
  }`;
  const withOwns = HANDLER.replaceAll('physicalResourceId: id,', '$& owns,');
  const stack = await aDeployedStack(
    withOwns.replace(/call\((?='\w+', `\/monitors\/\$\{id)/g, 'callOwn(owns, ') + callOwn,
  );
  const foreign = { ...SHOP, id: 1001, note: 'another team' };
  api.monitors.set(1001, foreign);

  expect(await stack.deploy(aMonitor({ seconds: 5 }))).toBe('UPDATE_COMPLETE');
  await stack.cloud.destroy();

  expect([...api.monitors.values()]).toEqual([foreign]);
});

const WITH_KEY = HANDLER.replace('owns, signal', 'owns, signal, idempotencyToken')
  .replace("'/monitors', signal, body", "$&, { 'idempotency-key': idempotencyToken }")
  .replace('body?: object', '$&, more = {}')
  .replace("'application/json'", '$&, ...more');

test.each([
  ['with', WITH_KEY, ['interrupted-create']],
  ['without', HANDLER, ['repeated-create', 'interrupted-create']],
])('without a mark, and %s an idempotency key, only the rules that the page skips break', async (_, code, rules) => {
  api.storesNotes = false;

  const check = checkHandler(load(code), {
    examples: [SHOP, { ...SHOP, seconds: 5 }, { ...SHOP, region: 'us' }],
    observe: (id) => api.monitors.get(Number(id)),
  });

  await expect(check).rejects.toHaveProperty(
    'result.broken',
    rules.map((rule) => expect.objectContaining({ rule })),
  );
});
