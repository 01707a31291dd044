/** Deploys and checks examples/log-retention. Its function runs locally, and its log groups are in moto. */
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  CloudWatchLogsClient,
  CreateLogGroupCommand,
  DeleteLogGroupCommand,
  DescribeLogGroupsCommand,
  ListTagsForResourceCommand,
  PutRetentionPolicyCommand,
} from '@aws-sdk/client-cloudwatch-logs';
import { CfnResource } from 'aws-cdk-lib';
import { globSync } from 'tinyglobby';
import { RetentionStack } from '../../../examples/log-retention/stack';
import { synthesize, withCloudFormation } from '../../examples/support';
import { runCli, stripProgress } from '../../local/cli/support/run-cli';
import { startMoto, type Moto } from '../../support/moto';
import { succeeded, type LocalCloudFormation } from 'cdk-custom-resource-kit/local';

const python = process.env.TEST_PYTHON ?? 'python3';
const TAGS = { team: 'shop' };

let moto: Moto;
let logs: CloudWatchLogsClient;
beforeAll(async () => {
  moto = await startMoto();
  logs = new CloudWatchLogsClient({ endpoint: moto.endpoint });
});
afterAll(() => moto.stop());

async function createGroup(days?: number, logGroupName = `/shop/${randomUUID()}`): Promise<string> {
  await logs.send(new CreateLogGroupCommand({ logGroupName, tags: TAGS }));
  if (days !== undefined) await logs.send(new PutRetentionPolicyCommand({ logGroupName, retentionInDays: days }));
  return logGroupName;
}

async function readGroup(name: string) {
  const { logGroups: [group] = [] } = await logs.send(new DescribeLogGroupsCommand({ logGroupNamePrefix: name }));
  const { tags } = await logs.send(new ListTagsForResourceCommand({ resourceArn: group?.arn?.replace(/:\*$/, '') }));
  return { days: group?.retentionInDays, tags };
}

function build(logGroupName: string, days: number, logicalId = 'Retention', hasGuard = true): string {
  return synthesize((app) => {
    app.node.setContext('cdk-custom-resource-kit:renameGuard', hasGuard);
    for (const node of new RetentionStack(app, 'Retention', { logGroupName, days }).node.findAll()) {
      const isResource = CfnResource.isCfnResource(node) && node.cfnResourceType === 'Custom::RestoredRetention';
      if (isResource) node.overrideLogicalId(logicalId);
    }
  });
}

/** Edits the handler in a cloud assembly. */
function editHandler(assembly: string, from: string, to: string): string {
  const [file = ''] = globSync('asset.*/index.py', { cwd: assembly, absolute: true });
  const code = readFileSync(file, 'utf8');
  expect(code).toContain(from);
  writeFileSync(file, code.replace(from, to));
  return assembly;
}

async function withStack(assembly: string, test: (stacks: LocalCloudFormation) => Promise<void>): Promise<void> {
  await withCloudFormation(assembly, { emulator: moto.endpoint, lambda: { python } }, test);
}

test.each([
  ['a retention', 7],
  ['no retention', undefined],
])('a group with %s gets that back after a repeated Create, an update and a rollback', async (_, earlier) => {
  const name = await createGroup(earlier);
  const options = { emulator: moto.endpoint, lambda: { python }, deliverTwice: true };

  await withCloudFormation(build(name, 30), options, async (stacks) => {
    succeeded(await stacks.deploy());
    expect(await readGroup(name)).toMatchObject({ days: 30 });

    succeeded(await stacks.deploy('Retention', { assembly: build(name, 90) }));
    expect(await readGroup(name)).toMatchObject({ days: 90 });

    const { status } = await stacks.deploy('Retention', { assembly: build(name, 365), forceRollback: true });
    expect(status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(await readGroup(name)).toMatchObject({ days: 90 });

    succeeded(await stacks.destroy());
    expect(await readGroup(name)).toEqual({ days: earlier, tags: TAGS });
  });
});

test('another group restores the old one, and the rollback of that change restores the new one', async () => {
  const [first, second] = [await createGroup(7), await createGroup(14)];

  await withStack(build(first, 90), async (stacks) => {
    succeeded(await stacks.deploy());
    const assembly = build(second, 90);

    await stacks.deploy('Retention', { assembly, forceRollback: true });
    expect(await readGroup(first)).toMatchObject({ days: 90 });
    expect(await readGroup(second)).toEqual({ days: 14, tags: TAGS });

    succeeded(await stacks.deploy('Retention', { assembly }));
    expect(await readGroup(first)).toEqual({ days: 7, tags: TAGS });
    expect(await readGroup(second)).toMatchObject({ days: 90 });
  });
});

test.each([
  ['the guard', true, 'keepLogicalIds'],
  ['the mark', false, 'belongs to'],
])('%s fails a renamed construct, and the old one still restores the earlier value', async (_, hasGuard, reason) => {
  const name = await createGroup(7);

  await withStack(build(name, 90, 'Retention', hasGuard), async (stacks) => {
    succeeded(await stacks.deploy());

    expect(await stacks.deploy('Retention', { assembly: build(name, 30, 'Renamed', hasGuard) })).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining(reason),
    });
    expect(await readGroup(name)).toMatchObject({ days: 90 });

    succeeded(await stacks.destroy());
    expect(await readGroup(name)).toEqual({ days: 7, tags: TAGS });
  });
});

const SAVED = '        request.checkpoint(name)\n';
const CHANGED = '    return Result(physical_resource_id=name)\n';

test.each([
  ['between saving and changing', SAVED, true],
  ['after changing', CHANGED, true],
  ['after changing, without a rollback', CHANGED, false],
])('the retry of a Create that is killed %s keeps the earlier value', async (_, line, rollback) => {
  const name = await createGroup(7);
  const assembly = build(name, 90);
  const marker = JSON.stringify(join(assembly, 'killed'));
  const kill = `import os\nif not os.path.exists(${marker}): os.mkdir(${marker}); os._exit(1)\n`;
  editHandler(assembly, line, kill.replace(/^(?=.)/gm, ' '.repeat(line.search(/\S/))) + line);

  await withStack(assembly, async (stacks) => {
    expect(await stacks.deploy('Retention', { rollback })).toMatchObject({ failed: true });

    succeeded(await stacks.deploy('Retention', { rollback }));
    expect(await readGroup(name)).toMatchObject({ days: 90 });

    succeeded(await stacks.destroy());
    expect(await readGroup(name)).toEqual({ days: 7, tags: TAGS });
  });
});

test('a deleted group blocks neither a rollback nor a Delete, and one with a longer name is not changed', async () => {
  const name = await createGroup(7);
  const longer = await createGroup(14, `${name}-other`);

  await withStack(build(name, 90), async (stacks) => {
    succeeded(await stacks.deploy());
    await logs.send(new DeleteLogGroupCommand({ logGroupName: name }));

    expect(await stacks.deploy('Retention', { assembly: build(name, 30) })).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining('does not exist'),
    });
    succeeded(await stacks.destroy());
    expect(await readGroup(longer)).toEqual({ days: 14, tags: TAGS });
  });
});

describe('the check', () => {
  /** The options of the recipe's page. Its AWS CLI would need a second for each look, so curl sends that request. */
  async function check(assembly: string, name: string) {
    const observe = [
      'curl --silent --show-error --fail "$AWS_ENDPOINT_URL" -H "X-Amz-Target: Logs_20140328.DescribeLogGroups"',
      '-H "Authorization: AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/logs/aws4_request"',
      `-H "Content-Type: application/x-amz-json-1.1" -d '{"logGroupNamePrefix":"${name}"}'`,
    ].join(' ');
    return runCli([
      ...['check', assembly, '--endpoint', moto.endpoint, '--python', python, '--example', '{"days":30}'],
      ...['--skip', 'delete=the setting always exists', '--observe', observe],
    ]);
  }

  test('passes the handler without a warning, and leaves the group as it was', async () => {
    const name = await createGroup(7);

    const { code, stdout, stderr } = await check(build(name, 90), name);

    expect(stripProgress(stderr)).toBe('');
    expect(stdout).toMatch(/restored/);
    expect(stdout).not.toMatch(/warning|does not restore/i);
    expect(code).toBe(0);
    expect(await readGroup(name)).toEqual({ days: 7, tags: TAGS });
  });

  test('warns of a handler that removes the retention instead of restoring it', async () => {
    const name = await createGroup(7);

    const { code, stdout } = await check(editHandler(build(name, 90), 'group.tags[EARLIER]', 'NOT_SET'), name);

    expect(stdout).toMatch(/does not restore.*docs\/recipes\/restored-setting\.md/s);
    expect(code).toBe(0);
  });
});
