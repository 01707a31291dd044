/**
 * An upgrade keeps the security group rules of each version in `deployed`, and the manual's step keeps those that a
 * job no longer adds. `play.ts store VERSION` adds the installed version's rules.
 *
 * Neither moto nor ministack implements `AWS::EC2::SecurityGroupEgress`. So the simulator deploys the groups and their
 * rules, and a set stands for EC2: resources that describe the same rule share it, and deleting one revokes it
 * (https://github.com/aws/aws-cdk/issues/24305).
 */
import { deepStrictEqual, ok } from 'node:assert';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { App, CfnResource, Stack } from 'aws-cdk-lib';
import { transformSync } from 'esbuild';
import { ARRANGEMENTS, REPEATED, type Resource, synth } from './app';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

type Resources = Readonly<Record<string, Resource>>;

const DEPLOYED = path.join(__dirname, 'deployed');
const PAGE = path.join(__dirname, '../../../docs/internals/deploy-task.md');
const RETAINED = 'retained';

/** Runs the manual's sample in the task's stack. */
function retainRules(stack: Stack): void {
  const sample = readFileSync(PAGE, 'utf8')
    .split(/```\w*/)
    .find((block) => block.includes('applyRemovalPolicy'));
  ok(sample);
  const { code } = transformSync(sample.replaceAll('(this)', '(stack)'), { loader: 'ts', format: 'cjs' });
  new Function('stack', 'require', code)(stack, require);
}

const isRepeated = ([id, { Type, Properties }]: [string, Resource]): boolean =>
  id.startsWith('One/Clients') &&
  Type === 'AWS::EC2::SecurityGroupEgress' &&
  Properties.Description === 'The job of a DeployTask';

/** Writes one stack with only the groups and their rules. */
function writeAssembly(resources: Resources): string {
  const app = new App({ outdir: mkdtempSync(path.join(__dirname, 'assembly-')) });
  const stack = new Stack(app, 'One');
  for (const [id, { Type, Properties, DeletionPolicy }] of Object.entries(resources)) {
    if (Type === 'Custom::DeployTask') continue;
    const ports = { FromPort: 5432, ToPort: 5432 };
    const properties = { ...Properties, ...(Type === 'AWS::EC2::SecurityGroup' ? { VpcId: 'vpc-1' } : ports) };
    new CfnResource(stack, id.replace('One/', ''), { type: Type, properties }).addOverride(
      'DeletionPolicy',
      DeletionPolicy,
    );
  }
  return app.synth().directory;
}

/** @returns whether the clients may still send to the database after these deployments */
async function canSendAfter(...deployments: Resources[]): Promise<boolean> {
  const rules = new Set<string>();
  const assemblies = deployments.map(writeAssembly);
  const cloudFormation = new LocalCloudFormation(assemblies[0] ?? '', {
    failures: ({ type, operation, properties: { Description, ...rule } }) => {
      if (type !== 'AWS::EC2::SecurityGroupEgress') return undefined;
      if (operation === 'Create') rules.add(JSON.stringify(rule));
      if (operation === 'Delete') rules.delete(JSON.stringify(rule));
      return undefined;
    },
  });
  try {
    for (const assembly of assemblies) {
      const { status, reason } = await cloudFormation.deploy(undefined, { assembly });
      ok(['CREATE_COMPLETE', 'UPDATE_COMPLETE'].includes(status), reason);
    }
    return rules.size === 1;
  } finally {
    await cloudFormation.close();
  }
}

async function main([command, version = '']: string[]): Promise<void> {
  const current = Object.fromEntries(Object.entries(ARRANGEMENTS).map(([name, one]) => [name, synth(one)]));
  if (command === 'store') {
    const stored = { ...current, [RETAINED]: synth({ ...REPEATED, edit: retainRules }) };
    mkdirSync(path.join(DEPLOYED, version), { recursive: true });
    return writeFileSync(path.join(DEPLOYED, version, 'rules.json'), `${JSON.stringify(stored, undefined, 1)}\n`);
  }
  const read = (name: string): Record<string, Resources> =>
    JSON.parse(readFileSync(path.join(DEPLOYED, name, 'rules.json'), 'utf8'));
  for (const name of readdirSync(DEPLOYED)) {
    const { [RETAINED]: _, ...stored } = read(name);
    for (const [arrangement, resources] of Object.entries(stored)) {
      const kept = Object.entries(resources).filter(
        (entry) => !(arrangement.includes('repeated') && isRepeated(entry)),
      );
      deepStrictEqual(current[arrangement], Object.fromEntries(kept), `${name}: ${arrangement}`);
    }
    console.log(`rules ${name} | each rule keeps its logical ID and its stack, and each job its version`);
  }

  const { 'a repeated egress rule': old = {}, [RETAINED]: retained = {} } = read('0.4.0');
  const upgraded = synth(REPEATED);
  deepStrictEqual([await canSendAfter(old, upgraded), await canSendAfter(old, retained, upgraded)], [false, true]);
  console.log("rules 0.4.0 | the upgrade keeps the app's egress rule only if the job's is retained first");

  const before = { stacks: REPEATED.stacks };
  const [own, after] = [synth(before), synth({ ...REPEATED, options: { securityGroupsHaveRules: true } })];
  const step = synth({ ...before, edit: retainRules });
  deepStrictEqual([await canSendAfter(own, after), await canSendAfter(own, step, after)], [false, true]);
  console.log("rules | securityGroupsHaveRules keeps the app's rule only if the job's is retained first");
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
