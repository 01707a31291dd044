import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAssembly } from '../../support/mini-assembly';
import { records, runCli } from '../support/run-cli';

/** Reports whether the process of the very first request still exists. */
const CODE = `
const fs = require('fs');
exports.handler = (event, context) => {
  const { File } = event.ResourceProperties;
  if (!fs.existsSync(File)) fs.writeFileSync(File, String(process.pid));
  let First = 'alive';
  try { process.kill(Number(fs.readFileSync(File, 'utf8')), 0); } catch { First = 'ended'; }
  require('cfn-response').send(event, context, 'SUCCESS', { First }, 'id');
};`;

test('the functions of a finished stack end while later stacks are deployed', async () => {
  const File = join(mkdtempSync(join(tmpdir(), 'idle-')), 'pid');
  const template = {
    Resources: {
      Provider: {
        Type: 'AWS::Lambda::Function',
        Properties: { Code: { ZipFile: CODE }, Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 30 },
      },
      Thing: { Type: 'Custom::Thing', Properties: { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] }, File } },
    },
    Outputs: { First: { Value: { 'Fn::GetAtt': ['Thing', 'First'] } } },
  };
  // A function may still be busy when its own stack finishes.
  const app = writeAssembly({ stacks: { One: { template }, Two: { template }, Three: { template } } });

  const { stdout } = await runCli(['deploy', app, '--json']);

  expect(records(stdout).at(-1)).toMatchObject({ outputs: { First: 'ended' } });
});
