/** The names and suffixes are compared with aws-cdk-lib's `region-info`. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RegionInfo } from 'aws-cdk-lib/region-info';
import { records, runCli } from './cli/support/run-cli';
import { writeAssembly } from './support/mini-assembly';

const SOVEREIGN = 'eusc-de-east-1';

function synthesize(DisplayName = 'first'): string {
  const template = {
    Resources: { Topic: { Type: 'AWS::SNS::Topic', Properties: { TopicName: 'alerts', DisplayName } } },
    Outputs: { Names: { Value: { 'Fn::Sub': '${AWS::Partition} ${AWS::URLSuffix} ${Topic}' } } },
  };
  return writeAssembly({ stacks: { Shop: { template } } });
}

async function runForRecords(...words: readonly string[]) {
  const { code, stdout, stderr } = await runCli([...words, '--json']);
  expect([code, stderr]).toEqual([0, '']);
  return records(stdout);
}

test.each(['eu-west-1', 'cn-north-1', 'us-gov-west-1', SOVEREIGN])(
  'a stack in %s has the partition and the URL suffix of that Region',
  async (region) => {
    const { partition, domainSuffix } = RegionInfo.get(region);

    const lines = await runForRecords('deploy', synthesize(), '--region', region);

    const Names = `${partition} ${domainSuffix} arn:${partition}:sns:${region}:123456789012:alerts`;
    expect(lines.at(-1)?.outputs).toEqual({ Names });
  },
);

test('a stack that an earlier version saved in the partition aws stays there, until it is destroyed', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'state.json');
  await runForRecords('deploy', synthesize(), '--region', 'eu-west-1', '--state', state);
  writeFileSync(state, readFileSync(state, 'utf8').replaceAll('eu-west-1', SOVEREIGN));
  const outputs = { Names: `aws amazonaws.com arn:aws:sns:${SOVEREIGN}:123456789012:alerts` };

  const unchanged = await runForRecords('deploy', synthesize(), '--state', state);
  const updated = await runForRecords('deploy', synthesize('second'), '--state', state);
  const destroyed = await runForRecords('destroy', synthesize('second'), '--state', state);

  expect(unchanged).toMatchObject([{ record: 'result', outputs }]);
  expect(updated.at(-1)).toMatchObject({ status: 'UPDATE_COMPLETE', outputs });
  expect(destroyed.at(-1)).toMatchObject({ status: 'DELETE_COMPLETE' });
});
