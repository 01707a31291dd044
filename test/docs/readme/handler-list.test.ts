/** A page cannot gain a complete handler that no test checks. */
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { parseCodeBlocks } from './code-blocks';

const ROOT = path.join(__dirname, '..', '..', '..');

/** Each handler's page and first line, and the file in test/ that runs the check on it. */
const CHECKED_BY = {
  'README.md: // lib/tenant.handler.ts': 'docs/readme/quick-start.nightly.test.ts',
  'getting-started.md: // lib/database-user.handler.ts': 'docs/readme/readme.nightly.test.ts',
  'getting-started-python.md: # users/handler/index.py': 'package/consumers/python/tests/test_first_resource.py',
  'contracts-and-outputs.md: // cache.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'apply.md: // settings.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'apply.md: // sessions.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'assigned-ids.md: // monitor.handler.ts': 'docs/readme/rest-handler.nightly.test.ts',
  'polling.md: // restored-database.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'polling.md: # search_index.py': 'runtimes/python/guide-check.nightly.test.ts',
  'python-handlers.md: # topic.py': 'runtimes/python/guide-check.nightly.test.ts',
  'python-handlers.md: # oauth_client.py': 'runtimes/python/guide-check.nightly.test.ts',
  'handlers.md: // dns-record.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'handlers.md: // broker-topic.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'assigned-ids.md: // oauth-client.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'secrets.md: // ping.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'secrets.md: // broker-user.handler.ts': 'docs/readme/checked-handlers.nightly.test.ts',
  'secret-shown-once.md: // access-key.handler.ts': 'emulators/ministack/access-key.nightly.e2e.ts',
  // excerpts.test.ts compares this page with the example that is checked.
  'restored-setting.md: handler = Handler(Retention, replace_on=["log_group_name"])':
    'emulators/moto/log-retention.moto.ts',
};

const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');

test('each complete handler in the README, the tutorials, docs/write and the recipes is listed with its test', () => {
  const pages = readdirSync(path.join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((page) => /^(?:write|recipes|start.getting-started).*\.md$/.test(page))
    .map((page) => `docs/${page}`);

  const handlers = ['README.md', ...pages].flatMap((page) =>
    parseCodeBlocks(read(page))
      .filter(({ code }) => /\b(?:define)?(?:Named)?Handlers?[(<[]/.test(code))
      .map(({ code }) => `${path.basename(page)}: ${code.split('\n')[0]}`),
  );

  expect(handlers.sort()).toEqual(Object.keys(CHECKED_BY).sort());
});

test.each([...new Set(Object.values(CHECKED_BY))])('test/%s runs the check', (file) => {
  expect(read(`test/${file}`)).toMatch(/checkHandler\(|['"](?:cdk-custom-resource-kit )?check['"]/);
});
