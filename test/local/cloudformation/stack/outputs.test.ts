import { LocalCloudFormation } from '../../../../local';
import { writeAssembly } from '../../support/mini-assembly';
import { aThing, ScriptedCloud } from '../../support/scripted-cloud';

const exporter = (value: string, name = 'shared'): unknown => ({
  Resources: { Thing: aThing({ Value: value }) },
  Outputs: { Out: { Value: value, Export: { Name: name } } },
});
const importer = (imported: unknown): unknown => ({
  Parameters: { Name: { Type: 'String', Default: 'shared' } },
  Resources: { Thing: aThing({ Value: imported }) },
});
const IMPORT = { 'Fn::ImportValue': { 'Fn::Sub': '${Name}' } };

async function coupled(): Promise<ScriptedCloud> {
  const cloud = new ScriptedCloud();
  await cloud.deploy(exporter('one'), {}, 'Exporter');
  await cloud.deploy(importer(IMPORT), {}, 'Importer');
  return cloud;
}

test('an export that another stack imports cannot be changed', async () => {
  const cloud = await coupled();

  expect(await cloud.deploy(exporter('two'), {}, 'Exporter')).toMatchObject({
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: 'Export shared cannot be updated as it is in use by Importer',
    outputs: { Out: 'one' },
  });
});

test('an export that another stack imports cannot be removed', async () => {
  const cloud = await coupled();

  expect(await cloud.deploy(exporter('one', 'other'), {}, 'Exporter')).toMatchObject({
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: 'Export shared cannot be deleted as it is in use by Importer',
  });
});

test('a stack cannot be deleted while another stack imports its export', async () => {
  const cloud = await coupled();
  await expect(cloud.destroy('Exporter')).rejects.toThrow(
    new Error('Export shared cannot be deleted as it is in use by Importer'),
  );

  await cloud.deploy(importer('own'), {}, 'Importer');

  expect((await cloud.destroy('Exporter')).status).toBe('DELETE_COMPLETE');
});

test('a deleted stack no longer blocks the exports that it imported', async () => {
  const cloud = await coupled();
  await cloud.destroy('Importer');

  expect((await cloud.destroy('Exporter')).status).toBe('DELETE_COMPLETE');
});

test('two stacks cannot export the same name', async () => {
  const cloud = await coupled();

  expect(await cloud.deploy(exporter('three'), {}, 'Second')).toMatchObject({
    status: 'ROLLBACK_COMPLETE',
    reason: 'Export with name shared is already exported by stack Exporter. Rename it or remove it from that stack.',
  });
});

describe('the value of an export', () => {
  const Export = { Name: 'shared' };
  const Value = { 'Fn::GetAtt': ['Thing', 'Value'] };

  test.each([
    ['empty', '', 'Cannot export output Out. Exported values must not be empty or whitespace-only.'],
    ['white space', ' ', 'must not be empty'],
    ['too long', 'x'.repeat(1025), 'Cannot export output Out with length 1025. Max length of 1024 exceeded.'],
  ])('fails the stack if it is %s, until it changes or stays in its stack', async (_, value, reason) => {
    const cloud = new ScriptedCloud();
    const unexported = { Resources: { Thing: aThing({}) }, Outputs: { Out: { Value: value } } };

    expect(await cloud.deploy(exporter(value))).toMatchObject({
      status: 'ROLLBACK_COMPLETE',
      reason: expect.stringContaining(reason),
    });
    expect((await cloud.deploy(exporter('x'.repeat(1024)))).status).toBe('CREATE_COMPLETE');
    expect((await cloud.deploy(exporter(value))).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect((await cloud.deploy(unexported)).status).toBe('UPDATE_COMPLETE');
  });

  test.each([
    ['a handler', 'ROLLBACK_COMPLETE', aThing({})],
    ['a resource of AWS', 'CREATE_COMPLETE', { Type: 'AWS::SSM::Parameter', Properties: { Value: '' } }],
    [
      'the stand-in for a custom resource',
      'CREATE_COMPLETE',
      { Type: 'Custom::LogRetention', Properties: { ServiceToken: 'unused', LogGroupName: 'logs', Value: '' } },
    ],
  ])('that is empty, and comes from %s, ends in %s, also through a nested stack', async (_, status, Thing) => {
    const aCloud = (): ScriptedCloud => new ScriptedCloud(() => ({ PhysicalResourceId: 'id', Data: { Value: '' } }));
    const child = { Resources: { Thing }, Outputs: { Inner: { Value } } };
    const Child = { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://a.invalid/child.json' } };
    const parent = {
      Resources: { Child },
      Outputs: { Out: { Value: { 'Fn::GetAtt': ['Child', 'Outputs.Inner'] }, Export } },
    };

    const direct = await aCloud().deploy({ Resources: { Thing }, Outputs: { Out: { Value, Export } } });
    const nested = await aCloud().deploy(parent, {}, 'Demo', {}, { child });

    expect([direct.status, nested.status]).toEqual([status, status]);
  });

  test('may be empty in the deployment for invoke or the check', async () => {
    const assembly = writeAssembly({ stacks: { Demo: { template: exporter('') } } });
    const local = new LocalCloudFormation(assembly, { standInsOnly: true });

    const { status } = await local.deploy().finally(async () => local.close());

    expect(status).toBe('CREATE_COMPLETE');
  });
});
