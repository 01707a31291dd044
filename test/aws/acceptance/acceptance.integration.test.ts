/** The acceptance test covers the whole library, and its verdicts depend on what exists. ../run.e2e.ts runs it. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { CfnResource, NestedStack, Stack, Stage } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { type Case, DATA, OUTPUT, REPLACED, THING } from './case';
import { CASES, type Deployable, playLifecycle } from './lifecycle';
import { defineStack, SIBLING_REASON } from './synth';
import { toRecord } from '../../../local/shared/json';
import { toMembers } from '../../../src/contract/values';
import { removeTemporaryFolders, temporaryFolder } from '../../src/support';
import { PREFIX } from '../account';
import * as kit from 'cdk-custom-resource-kit';

afterAll(removeTemporaryFolders);

/** Synthesizes the version that fails, which has the most resources. */
function synthesize(tested: Case) {
  const run = `${PREFIX}0123456789`;
  const target = { run, stackName: `${run}-${tested.id}`, workspace: temporaryFolder() };
  // Installing the packages of a Python handler needs Python and the network.
  const context = { 'aws:cdk:bundling-stacks': tested.id === 'python' ? [] : ['**'] };
  const stack = defineStack(tested, target, '3', context);
  const directory = Stage.of(stack)?.synth().directory ?? '';
  const read = ({ templateFile }: Stack) =>
    toRecord(JSON.parse(readFileSync(path.join(directory, templateFile), 'utf8')));
  const constructs = stack.node.findAll();
  const resources = constructs
    .filter((construct) => Stack.isStack(construct))
    .flatMap((each) => Object.entries(toRecord(read(each).Resources)))
    .map(([logicalId, resource]) => {
      const { Type: type, Properties, DependsOn } = toRecord(resource);
      return { logicalId, type, properties: toRecord(Properties), dependsOn: [DependsOn].flat() };
    });
  const list = (type: string) => resources.filter((resource) => resource.type === type);
  return { tested, constructs, template: read(stack), list };
}

type Synthesized = ReturnType<typeof synthesize>;

const FUNCTION = 'AWS::Lambda::Function';
const TASK = 'Custom::DeployTask';

function replacesData({ tested, template }: Synthesized): boolean {
  const isReplaced = toRecord(template.Metadata)['Thing-is-replaced-if-version-changes'] !== undefined;
  return isReplaced && tested.getsDataAfter === 'update' && tested.expected === REPLACED;
}

const PROMISES: Readonly<Record<string, (synthesized: Synthesized) => boolean>> = {
  'a replacement that is rolled back because a sibling fails': (each) => replacesData(each) && !each.tested.failsWith,
  'a replacement whose create fails': (each) =>
    replacesData(each) && each.list('Custom::Thing').some(({ properties }) => properties.failOn === '3'),
  'an output that a template reads': ({ tested, template }) =>
    tested.hasOutput === true && JSON.stringify(toRecord(template.Outputs)[OUTPUT]).includes('"Fn::GetAtt":["Thing"'),
  'the SNS transport': ({ list }) =>
    list('Custom::Thing').some(({ properties }) =>
      list('AWS::SNS::Topic').some(({ logicalId }) => toRecord(properties.ServiceToken).Ref === logicalId),
    ),
  'a function in a VPC': ({ list }) => list(FUNCTION).some(({ properties }) => 'VpcConfig' in properties),
  'a job that fails, and a resource that waits for it': ({ tested, list }) =>
    tested.failsWith !== undefined &&
    list(TASK).some(({ logicalId }) => list(TASK).some(({ dependsOn }) => dependsOn.includes(logicalId))),
  onDestroy: ({ list }) => list(TASK).some(({ properties }) => properties.runs === 'destroy'),
  'a custom resource in a nested stack': ({ constructs }) =>
    constructs.some(
      (each) =>
        CfnResource.isCfnResource(each) &&
        each.cfnResourceType.startsWith('Custom::') &&
        NestedStack.isNestedStack(each.stack),
    ),
  'an AwsCall with an identity, which waits': ({ list }) =>
    list('Custom::AwsCall').some(
      ({ properties }) =>
        /identity/i.test(JSON.stringify(properties)) && JSON.stringify(properties).includes('waitFor'),
    ),
  'a handler that polls': ({ list }) =>
    list('AWS::StepFunctions::StateMachine').length > 0 &&
    list('Custom::Thing').some(({ properties }) => 'killOn' in properties),
  'state machines that log': ({ list }) =>
    list('AWS::StepFunctions::StateMachine').some(({ properties }) => 'LoggingConfiguration' in properties),
  'a Python handler': ({ list }) =>
    list(FUNCTION).some(({ properties }) => String(properties.Runtime).startsWith('python')),
};

describe('the cases', () => {
  const isFactory = (name: string): name is Exclude<keyof typeof kit.Job, 'prototype'> =>
    typeof toMembers(kit.Job)[name] === 'function';
  const kinds = Object.getOwnPropertyNames(kit.Job).filter(isFactory);
  let unusedKinds: readonly string[] = [];
  let cases: readonly Synthesized[] = [];
  const listAll = (type: string) =>
    cases.flatMap(({ tested, list }) => list(type).map((resource) => ({ id: tested.id, ...resource })));

  beforeAll(() => {
    const spies = kinds.map((name) => [name, jest.spyOn(kit.Job, name)] as const);
    cases = CASES.map(synthesize);
    unusedKinds = spies.filter(([, spy]) => spy.mock.calls.length === 0).map(([name]) => name);
  });

  test('use every exported construct, and every kind of job', () => {
    const used = new Set<unknown>(cases.flatMap(({ constructs }) => constructs.map(({ constructor }) => constructor)));

    const classes = Object.entries(kit).filter(([, value]) => toMembers(value).prototype instanceof Construct);
    expect([classes.length > 0, kinds.length > 0]).toEqual([true, true]);
    expect(classes.filter(([, type]) => !used.has(type)).map(([name]) => name)).toEqual([]);
    expect(unusedKinds).toEqual([]);
  });

  test.each(Object.entries(PROMISES))('have %s', (_promise, isProvedBy) => {
    expect(cases.some(isProvedBy)).toBe(true);
  });

  test('have a Python handler that calls a pinned, compiled package', () => {
    const read = (name: string) => readFileSync(path.join(__dirname, 'handlers', 'python', name), 'utf8');

    expect(read('requirements.txt')).toMatch(/^bcrypt==[\d.]+$/m);
    expect(read('index.py')).toContain('bcrypt.hashpw(');
  });

  test('have no function that a new account rejects: one with more than 512 MB, or with reserved concurrency', () => {
    const rejected = listAll(FUNCTION).filter(
      ({ properties }) => Number(properties.MemorySize ?? 128) > 512 || 'ReservedConcurrentExecutions' in properties,
    );

    expect(rejected.map(({ id, logicalId }) => `${id}: ${logicalId}`)).toEqual([]);
  });

  test('fit into the quota of 5 VPCs beside the default VPC, and pay for no NAT gateway', () => {
    expect(listAll('AWS::EC2::VPC').length).toBeLessThanOrEqual(4);
    expect(listAll('AWS::EC2::NatGateway')).toEqual([]);
  });

  test('fit into the 51,200 bytes of a TemplateBody', () => {
    const tooLarge = cases.filter(({ template }) => Buffer.byteLength(JSON.stringify(template)) > 51_200);

    expect(tooLarge.map(({ tested }) => tested.id)).toEqual([]);
  });
});

describe('a lifecycle', () => {
  const tested: Case = {
    id: 'it',
    minutes: 1,
    cents: 1,
    expected: THING,
    hasOutput: true,
    logsStateMachines: true,
    define: (stack) => stack,
  };
  const STATUSES = ['CREATE_COMPLETE', 'UPDATE_COMPLETE', 'UPDATE_ROLLBACK_COMPLETE'];

  function aStack({
    statuses = STATUSES,
    objects = [['1'], ['2'], ['2'], []],
    outputs = ['1', '2', '2'],
    reason = SIBLING_REASON,
    logs = [['ExecutionSucceeded']],
  }): Deployable {
    const [nextStatuses, nextObjects, nextOutputs] = [[...statuses], [...objects], [...outputs]];
    return {
      gap: undefined,
      synth: () => ({ directory: '', template: { Resources: { Role: { Type: 'AWS::IAM::Role' } } } }),
      deploy: async () => ({ status: nextStatuses.shift(), reason, output: nextOutputs.shift(), seconds: 30 }),
      destroy: jest.fn(async () => undefined),
      close: jest.fn(async () => undefined),
      writeData: async () => undefined,
      readLogs: async () => logs,
      observe: async () => nextObjects.shift(),
    };
  }

  test('that goes as expected passes, with the real and the modelled time', async () => {
    expect(await playLifecycle(tested, aStack({}))).toMatchObject({
      result: 'passed',
      seconds: 30,
      modelledSeconds: expect.closeTo(18, -1),
    });
  });

  test('fails if its rollback creates the thing again, without the data', async () => {
    const replaced: Case = { ...tested, expected: REPLACED, getsDataAfter: 'update' };

    expect(await playLifecycle(replaced, aStack({}))).toMatchObject({
      result: 'FAILED',
      note: `rollback: Expected ["${DATA}"] in S3, but found ["2"].`,
    });
  });

  test('that fails keeps its stack, and closes its simulation', async () => {
    const stack = aStack({ objects: [[]] });

    await playLifecycle(tested, stack);

    expect(stack.destroy).not.toHaveBeenCalled();
    expect(stack.close).toHaveBeenCalledTimes(1);
  });

  test.each([
    ['loses its thing', { objects: [['1'], ['2'], []] }, 'rollback: Expected ["2"] in S3, but found []'],
    ['orphans its thing', { objects: [['1'], ['2'], ['2'], ['2']] }, 'delete: Expected [] in S3'],
    [
      'gets stuck',
      { statuses: [...STATUSES.slice(0, 2), 'UPDATE_ROLLBACK_FAILED'] },
      'ended in UPDATE_ROLLBACK_FAILED',
    ],
    ['has no logs', { logs: [] }, 'No state machine has a log group'],
    ['logs its request', { logs: [['{\\"ResponseURL\\":\\"https://s3/a?X-Amz-Signature=1\\"}']] }, 'has a ResponseURL'],
    ['drops its output', { outputs: [] }, 'create: Expected "1" in the output Version, but found none'],
    ['keeps the failed output', { outputs: ['1', '2', '3'] }, 'rollback: Expected "2" in the output Version'],
    ['is rolled back for another reason', { reason: 'AccessDenied' }, 'another reason: AccessDenied'],
  ])('that %s fails', async (_kind, course, note) => {
    expect(await playLifecycle(tested, aStack(course))).toMatchObject({
      result: 'FAILED',
      note: expect.stringContaining(note),
    });
  });
});
