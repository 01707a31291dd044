/**
 * The recordings are `test_deletion_policy.py` and `test_update_policy.py` in
 * https://github.com/localstack/localstack/tree/main/tests/aws/services/cloudformation/engine
 */
import { aThing, ScriptedCloud } from '../../support/scripted-cloud';

function createTemplate(attributes: Record<string, unknown>, Name = 'first'): object {
  return {
    Parameters: { Policy: { Type: 'String' } },
    Conditions: { Keeps: { 'Fn::Equals': [{ Ref: 'Policy' }, 'Retain'] } },
    Mappings: { Policies: { Retain: { Value: 'Retain' }, Delete: { Value: 'Delete' } } },
    Resources: { Thing: aThing({ Name }, attributes) },
  };
}

const createCloud = (): ScriptedCloud =>
  new ScriptedCloud(({ ResourceProperties }) => ({ PhysicalResourceId: ResourceProperties.Name }));

describe.each([
  ['Ref', { Ref: 'Policy' }],
  ['Fn::If', { 'Fn::If': ['Keeps', 'Retain', 'Delete'] }],
  ['Fn::If with AWS::NoValue', { 'Fn::If': ['Keeps', 'Retain', { Ref: 'AWS::NoValue' }] }],
  ['Fn::FindInMap', { 'Fn::FindInMap': ['Policies', { Ref: 'Policy' }, 'Value'] }],
])('%s', (_, policy) => {
  const deletes = [
    ['Retain', []],
    ['Delete', ['Delete first']],
  ] as const;

  test.each(deletes)('selects the DeletionPolicy %s, and a state file keeps it', async (Policy, expected) => {
    const cloud = createCloud();
    await cloud.deploy(createTemplate({ DeletionPolicy: policy }), { Policy });
    cloud.reload();

    await cloud.destroy();

    expect(cloud.sent()).toEqual(['Create', ...expected]);
  });

  test.each(deletes)('selects the UpdateReplacePolicy %s', async (Policy, expected) => {
    const cloud = createCloud();
    await cloud.deploy(createTemplate({ UpdateReplacePolicy: policy }), { Policy });

    await cloud.deploy(createTemplate({ UpdateReplacePolicy: policy }, 'second'));

    expect(cloud.sent()).toEqual(['Create', 'Update first', ...expected]);
  });
});

test('a new value of the parameter changes the policy, and sends no Update', async () => {
  const cloud = createCloud();
  const template = createTemplate({ DeletionPolicy: { Ref: 'Policy' } });
  await cloud.deploy(template, { Policy: 'Delete' });

  await cloud.deploy(template, { Policy: 'Retain' });
  await cloud.destroy();

  expect(cloud.sent()).toEqual(['Create']);
});

test.each([
  [{ Ref: 'Policy' }, 'Unrecognized DeletionPolicy Keep'],
  [{ Ref: 'Thing' }, 'Unresolved resource dependencies [Thing]'],
  [['Retain'], 'DeletionPolicy must be a string'],
])('the policy %j is rejected before any request', async (DeletionPolicy, message) => {
  const cloud = createCloud();

  await expect(cloud.deploy(createTemplate({ DeletionPolicy }), { Policy: 'Keep' })).rejects.toThrow(message);

  expect(cloud.sent()).toEqual([]);
});
