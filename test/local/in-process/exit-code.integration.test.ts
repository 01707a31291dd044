import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

test.each([
  ['process.exit()', 3],
  ['process.exit(0)', 0],
])('after a call, %s ends a script whose exitCode is 3 with %d', (exit, status) => {
  const script = `
    const { LocalResource } = require(${JSON.stringify(join(__dirname, '../../../local/local-resource.ts'))});
    new LocalResource({ onEvent: async () => ({}) }).create().then(() => { process.exitCode = 3; ${exit}; });`;

  expect(spawnSync(process.execPath, ['--import', 'tsx', '-e', script]).status).toBe(status);
});
