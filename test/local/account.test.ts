/** A stack whose `env` has one account, and that is deployed to another, as it is with an emulator. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAssembly } from './support/mini-assembly';
import { LocalCloudFormation, LocalCloudFormationOptions } from '../../local';

const [OWN, OTHER, LOCAL] = ['111122223333', '444455556666', '000000000000'];
const toArn = (account: string): string => `arn:aws:sns:us-east-1:${account}:alerts`;

/** Outputs the ARNs of the stack, of a nested stack, and of one that is nested in that. */
function synthesize(environment = `aws://${OWN}/us-east-1`): string {
  const topic = { Type: 'AWS::SNS::Topic', Properties: { DisplayName: toArn(OWN) } };
  const nest = (hash: string) => ({
    Resources: {
      Topic: topic,
      Child: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: `https://assets/${hash}.json` } },
    },
    Outputs: { Arns: { Value: { 'Fn::Sub': `${toArn(OWN)} \${Child.Outputs.Arns}` } } },
  });
  const inner = { Resources: { Topic: topic }, Outputs: { Arns: { Value: `${toArn(OWN)} ${toArn(OTHER)} ${OWN}` } } };
  const stacks = { Shop: { template: nest('middle'), environment } };
  return writeAssembly({ stacks, nested: { middle: nest('inner'), inner } });
}

const listArns = (account: string): string => [...Array(3).fill(toArn(account)), toArn(OTHER), OWN].join(' ');

const opened: LocalCloudFormation[] = [];
afterEach(async () => Promise.all(opened.splice(0).map(async (one) => one.close())));

/** Deploys and saves a stack, and loads it again. */
async function reload(assembly: string, options: LocalCloudFormationOptions, edit = (json: string) => json) {
  const file = join(mkdtempSync(join(tmpdir(), 'state-')), 'state.json');
  const first = new LocalCloudFormation(assembly, options);
  opened.push(first);
  const { outputs } = await first.deploy();
  await first.save(file);
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
  const loaded = await LocalCloudFormation.load(file, { accountId: LOCAL });
  opened.push(loaded);
  return { arns: outputs.Arns, loaded };
}

test('the ARNs of its own account move, also in nested stacks, and the next deployment changes nothing', async () => {
  const { arns, loaded } = await reload(synthesize(), { accountId: LOCAL });

  expect(arns).toBe(listArns(LOCAL));
  expect((await loaded.deploy()).events).toEqual([]);
});

test('they also move if the app gets its env after the first deployment', async () => {
  const { loaded } = await reload(synthesize('aws://unknown-account/us-east-1'), { accountId: LOCAL });

  const { outputs } = await loaded.deploy(undefined, { assembly: synthesize() });

  expect(outputs.Arns).toBe(listArns(LOCAL));
});

test('a stack that was created in its own account stays there', async () => {
  const { arns, loaded } = await reload(synthesize(), {});

  expect(arns).toBe(listArns(OWN));
  expect((await loaded.deploy()).events).toEqual([]);
});

test('a stack of a version that did not move them gets no update', async () => {
  const asBefore060 = (json: string): string => json.replaceAll(/"appAccountId":"\d+",/g, '');
  const { arns, loaded } = await reload(
    synthesize('aws://unknown-account/us-east-1'),
    { accountId: LOCAL },
    asBefore060,
  );

  expect(arns).toBe(listArns(OWN));
  expect((await loaded.deploy(undefined, { assembly: synthesize() })).events).toEqual([]);
});
