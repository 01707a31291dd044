/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-nested-stacks.html */
import { createHash } from 'node:crypto';
import { StackEvent } from '../../../../local/cloudformation/events/stack-event';
import { StackResult } from '../../../../local/cloudformation/stack/descriptions';
import { aSibling, aThing, Script, ScriptedCloud } from '../../support/scripted-cloud';

type Template = Record<string, unknown>;

const templates: Record<string, unknown> = {};

/** A nested stack whose template becomes an asset. */
function aNested(template: Template, parameters?: Record<string, unknown>, attributes: Template = {}): Template {
  const hash = createHash('sha256').update(JSON.stringify(template)).digest('hex');
  templates[hash] = template;
  const url = `https://s3.\${AWS::Region}.\${AWS::URLSuffix}/assets/${hash}.json`;
  return {
    Type: 'AWS::CloudFormation::Stack',
    Properties: { TemplateURL: { 'Fn::Sub': url }, Parameters: parameters },
    ...attributes,
  };
}

/** A nested template with one custom resource, whose size is a parameter. */
function aChild(properties: Template = {}, more: Template = {}): Template {
  return {
    Parameters: { Size: { Type: 'String', Default: '0' } },
    Resources: { Thing: aThing({ Size: { Ref: 'Size' }, ...properties }), ...more },
    Outputs: { Id: { Value: { Ref: 'Thing' } } },
  };
}

async function deploy(
  cloud: ScriptedCloud,
  template: unknown,
  parameters: Record<string, string> = {},
): Promise<StackResult> {
  return cloud.deploy(template, parameters, 'Demo', {}, templates);
}

/** Formats events as `Stack/LogicalId STATUS`, without generated suffixes or a repeated stack name. */
function lines(events: readonly StackEvent[]): readonly string[] {
  const short = (name: string): string => name.replace(/-SUFFIX\d+/g, '');
  return events.map(
    ({ stackName, logicalId, status }) =>
      `${short(stackName)}${logicalId === stackName ? '' : `/${logicalId}`} ${status}`,
  );
}

/** Responds with the property `Id` or the logical ID. It fails if `Do` is `fail-<request type>`. */
const byProperties: Script = ({ LogicalResourceId, RequestType, ResourceProperties: { Id, Do }, ...rest }) => {
  const old = 'PhysicalResourceId' in rest ? rest.PhysicalResourceId : undefined;
  const id = RequestType === 'Delete' ? old : (Id ?? LogicalResourceId.toLowerCase());
  return Do === `fail-${RequestType}`
    ? { Status: 'FAILED', Reason: 'ordered', PhysicalResourceId: id }
    : { PhysicalResourceId: id };
};

describe('create', () => {
  test('passes parameters and outputs, and Ref is the ID of a stack named after its parent and logical ID', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const result = await deploy(
      cloud,
      {
        Parameters: { Size: { Type: 'String' } },
        Resources: {
          Nested: aNested(aChild({ Id: { 'Fn::Sub': '${AWS::StackName}:${AWS::AccountId}' } }), {
            Size: { Ref: 'Size' },
          }),
          After: aThing({ Of: { 'Fn::GetAtt': ['Nested', 'Outputs.Id'] } }),
        },
        Outputs: { Nested: { Value: { Ref: 'Nested' } }, Id: { Value: { 'Fn::GetAtt': 'Nested.Outputs.Id' } } },
      },
      { Size: '7' },
    );

    const name = 'Demo-Nested-SUFFIX000001';
    const id = expect.stringMatching(
      new RegExp(`^arn:aws:cloudformation:us-east-1:123456789012:stack/${name}/00000000-`),
    );
    expect(result).toMatchObject({ status: 'CREATE_COMPLETE', outputs: { Nested: id, Id: `${name}:123456789012` } });
    expect(cloud.requests).toMatchObject([
      { LogicalResourceId: 'Thing', StackId: id, ResourceProperties: { Size: '7' } },
      { LogicalResourceId: 'After', ResourceProperties: { Of: `${name}:123456789012` } },
    ]);
    expect(lines(result.events)).toEqual([
      'Demo CREATE_IN_PROGRESS',
      'Demo/Nested CREATE_IN_PROGRESS',
      'Demo-Nested CREATE_IN_PROGRESS',
      'Demo-Nested/Thing CREATE_IN_PROGRESS',
      'Demo-Nested/Thing CREATE_IN_PROGRESS',
      'Demo-Nested/Thing CREATE_COMPLETE',
      'Demo-Nested CREATE_COMPLETE',
      'Demo/Nested CREATE_IN_PROGRESS',
      'Demo/Nested CREATE_COMPLETE',
      'Demo/After CREATE_IN_PROGRESS',
      'Demo/After CREATE_IN_PROGRESS',
      'Demo/After CREATE_COMPLETE',
      'Demo CREATE_COMPLETE',
    ]);
    expect(cloud.describe(name)).toMatchObject({
      status: 'CREATE_COMPLETE',
      resources: { Thing: {} },
      outputs: { Id: `${name}:123456789012` },
    });
  });

  test('a failure in the nested stack fails the parent, whose rollback deletes the nested stack', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const result = await deploy(cloud, { Resources: { Nested: aNested(aChild({ Do: 'fail-Create' })) } });

    const { stackId } = cloud.describe('Demo-Nested-SUFFIX000001');
    expect(result).toMatchObject({
      status: 'ROLLBACK_COMPLETE',
      failed: true,
      reason: `Embedded stack ${stackId} was not successfully created: The following resource(s) failed to create: [Thing].`,
    });
    expect(cloud.sent()).toEqual(['Create', 'Delete thing']);
    expect(lines(result.events)).toEqual([
      'Demo CREATE_IN_PROGRESS',
      'Demo/Nested CREATE_IN_PROGRESS',
      'Demo-Nested CREATE_IN_PROGRESS',
      'Demo-Nested/Thing CREATE_IN_PROGRESS',
      'Demo-Nested/Thing CREATE_FAILED',
      'Demo-Nested CREATE_FAILED',
      'Demo/Nested CREATE_FAILED',
      'Demo ROLLBACK_IN_PROGRESS',
      'Demo/Nested DELETE_IN_PROGRESS',
      'Demo-Nested DELETE_IN_PROGRESS',
      'Demo-Nested/Thing DELETE_IN_PROGRESS',
      'Demo-Nested/Thing DELETE_COMPLETE',
      'Demo-Nested DELETE_COMPLETE',
      'Demo/Nested DELETE_COMPLETE',
      'Demo ROLLBACK_COMPLETE',
    ]);
  });

  test('a failure in the parent cancels the work in the nested stack', async () => {
    const failing: Script = (request) =>
      request.ResourceProperties.Do === 'silent' && request.RequestType === 'Create'
        ? undefined
        : byProperties(request);
    const cloud = new ScriptedCloud(failing);
    const result = await deploy(cloud, {
      Resources: { Nested: aNested(aChild({ Do: 'silent' })), Beside: aThing({ Do: 'fail-Create' }) },
    });

    expect(result.status).toBe('ROLLBACK_COMPLETE');
    expect(
      result.events
        .filter(({ status }) => status === 'CREATE_FAILED')
        .map(({ logicalId, reason }) => `${logicalId.replace(/-SUFFIX\d+/, '')}: ${reason}`),
    ).toEqual([
      expect.stringMatching(/^Beside: /),
      'Thing: Resource creation cancelled',
      'Demo-Nested: The following resource(s) failed to create: [Thing].',
      expect.stringMatching(/^Nested: Embedded stack /),
    ]);
    expect(cloud.describe('Demo-Nested-SUFFIX000001').status).toBe('DELETE_COMPLETE');
  });

  test('RetainExceptOnCreate retains nothing in a nested stack that a failed creation added', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const child = { Resources: { Thing: aThing({}, { DeletionPolicy: 'RetainExceptOnCreate' }) } };
    await deploy(cloud, {
      Resources: { Nested: aNested(child), Last: aThing({ Do: 'fail-Create' }, { DependsOn: 'Nested' }) },
    });

    expect(cloud.sent()).toEqual(['Create', 'Last Create', 'Last Delete last', 'Delete thing']);
  });

  test('a nested stack can contain another', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const middle = {
      Resources: { Inner: aNested(aChild({ Id: 'deep' })) },
      Outputs: { Id: { Value: { 'Fn::GetAtt': ['Inner', 'Outputs.Id'] } } },
    };
    const template = {
      Resources: { Outer: aNested(middle) },
      Outputs: { Id: { Value: { 'Fn::GetAtt': ['Outer', 'Outputs.Id'] } } },
    };

    expect(await deploy(cloud, template)).toMatchObject({ status: 'CREATE_COMPLETE', outputs: { Id: 'deep' } });
    expect(cloud.describe('Demo-Outer-SUFFIX000001-Inner-SUFFIX000002')).toMatchObject({ status: 'CREATE_COMPLETE' });
  });

  test.each<[string, Template, string]>([
    [
      'a template that is not an asset',
      { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://example.com/other.json' } },
      'TemplateURL: No asset manifest in ".*" has a file asset that is published as "https://example.com/other.json". ' +
        'Only templates in the cloud assembly can be deployed locally.',
    ],
    ['no template', { Type: 'AWS::CloudFormation::Stack' }, 'TemplateURL must be a string.'],
    [
      'a parameter that the template lacks',
      aNested(aChild(), { Other: 'x' }),
      'Parameters: \\[Other\\] do not exist in the template',
    ],
    [
      'a list as a parameter',
      aNested(aChild(), { Size: ['x'] }),
      'Parameters.Size must be a string. Join the members of a list with commas.',
    ],
    ['a missing output', aNested({ ...aChild(), Outputs: {} }), "Output 'Id' not found in stack 'arn:.*'"],
  ])('%s fails the stack', async (_, Nested, reason) => {
    const cloud = new ScriptedCloud(byProperties);
    const After = aThing({ Of: { 'Fn::GetAtt': ['Nested', 'Outputs.Id'] } });
    expect(await deploy(cloud, { Resources: { Nested, After } })).toMatchObject({
      status: 'ROLLBACK_COMPLETE',
      reason: expect.stringMatching(new RegExp(`^${reason}$`)),
    });
  });
});

describe('update', () => {
  test('a changed parameter updates the nested stack and the resources that read its outputs', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const template = (size: number): Template => ({
      Resources: {
        Nested: aNested(aChild({ Id: { 'Fn::Sub': 'size-${Size}' } }), { Size: size }),
        After: aThing({ Of: { 'Fn::GetAtt': ['Nested', 'Outputs.Id'] } }),
      },
    });
    await deploy(cloud, template(1));
    cloud.requests.length = 0;

    const result = await deploy(cloud, template(2));

    expect(result.status).toBe('UPDATE_COMPLETE');
    expect(cloud.sent()).toEqual(['Update size-1', 'After Update after', 'Delete size-1']);
    expect(cloud.requests[1]).toMatchObject({ ResourceProperties: { Of: 'size-2' } });
    // What the nested stack replaced is deleted in the cleanup of the root.
    expect(lines(result.events)).toEqual([
      'Demo UPDATE_IN_PROGRESS',
      'Demo/Nested UPDATE_IN_PROGRESS',
      'Demo-Nested UPDATE_IN_PROGRESS',
      'Demo-Nested/Thing UPDATE_IN_PROGRESS',
      'Demo-Nested/Thing UPDATE_IN_PROGRESS',
      'Demo-Nested/Thing UPDATE_COMPLETE',
      'Demo-Nested UPDATE_COMPLETE_CLEANUP_IN_PROGRESS',
      'Demo/Nested UPDATE_COMPLETE',
      'Demo/After UPDATE_IN_PROGRESS',
      'Demo/After UPDATE_COMPLETE',
      'Demo UPDATE_COMPLETE_CLEANUP_IN_PROGRESS',
      'Demo-Nested/Thing DELETE_IN_PROGRESS',
      'Demo-Nested/Thing DELETE_COMPLETE',
      'Demo-Nested UPDATE_COMPLETE',
      'Demo UPDATE_COMPLETE',
    ]);
  });

  test('an unchanged nested stack is updated without touching its resources', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await deploy(cloud, { Resources: { Nested: aNested(aChild()), Beside: aThing({ Size: 1 }) } });
    cloud.requests.length = 0;

    const result = await deploy(cloud, {
      Resources: { Nested: aNested(aChild()), Beside: aThing({ Size: 2 }) },
    });

    expect(cloud.sent()).toEqual(['Beside Update beside']);
    expect(lines(result.events).filter((line) => line.includes('Nested'))).toEqual([
      'Demo/Nested UPDATE_IN_PROGRESS',
      'Demo/Nested UPDATE_COMPLETE',
    ]);
  });

  test('a failure in the parent restores the template, parameters and outputs of the nested stack', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const template = (size: number, more: Template = {}, last: Template = {}): Template => ({
      Resources: {
        Nested: aNested(aChild({ Id: `id-${size}` }, more), { Size: size }),
        Last: aThing({ Of: { 'Fn::GetAtt': ['Nested', 'Outputs.Id'] }, ...last }),
      },
      Outputs: { Id: { Value: { 'Fn::GetAtt': ['Nested', 'Outputs.Id'] } } },
    });
    await deploy(cloud, template(1));
    const before = cloud.describe('Demo-Nested-SUFFIX000001');
    cloud.requests.length = 0;
    cloud.script = (request) =>
      request.LogicalResourceId === 'Last' && request.ResourceProperties.Of === 'id-2'
        ? { Status: 'FAILED', Reason: 'ordered', PhysicalResourceId: 'last' }
        : byProperties(request);

    const result = await deploy(cloud, template(2, { New: aThing() }));

    expect(result).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', outputs: { Id: 'id-1' } });
    expect(cloud.sent()).toEqual([
      'Update id-1',
      'New Create',
      'Last Update last',
      'Last Update last',
      'New Delete new',
      'Delete id-2',
    ]);
    expect(cloud.requests.at(-1)).toMatchObject({ ResourceProperties: { Size: '2', Id: 'id-2' } });
    expect(cloud.describe('Demo-Nested-SUFFIX000001')).toEqual({ ...before, status: 'UPDATE_ROLLBACK_COMPLETE' });
    expect(lines(result.events).slice(-8)).toEqual([
      'Demo/Last UPDATE_COMPLETE',
      'Demo UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS',
      'Demo-Nested/New DELETE_IN_PROGRESS',
      'Demo-Nested/Thing DELETE_IN_PROGRESS',
      'Demo-Nested/New DELETE_COMPLETE',
      'Demo-Nested/Thing DELETE_COMPLETE',
      'Demo-Nested UPDATE_ROLLBACK_COMPLETE',
      'Demo UPDATE_ROLLBACK_COMPLETE',
    ]);

    // The template of the failed update counts as a change again.
    cloud.script = byProperties;
    expect(await deploy(cloud, template(2))).toMatchObject({ status: 'UPDATE_COMPLETE', outputs: { Id: 'id-2' } });
  });

  test('a failure in a nested stack rolls back that stack and its ancestors', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const template = (size: number, fails?: string): Template => ({
      Resources: {
        Outer: aNested({
          Resources: {
            Nested: aNested(aChild({}, { Other: aThing({ Do: fails }, { DependsOn: 'Thing' }) }), { Size: size }),
          },
        }),
      },
    });
    await deploy(cloud, template(1));
    cloud.requests.length = 0;

    const result = await deploy(cloud, template(2, 'fail-Update'));

    const inner = cloud.describe('Demo-Outer-SUFFIX000001-Nested-SUFFIX000002').stackId;
    const outer = cloud.describe('Demo-Outer-SUFFIX000001').stackId;
    expect(result).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason:
        `Embedded stack ${outer} was not successfully updated. Currently in UPDATE_ROLLBACK_IN_PROGRESS with reason: ` +
        'The following resource(s) failed to update: [Nested].',
    });
    expect(
      result.events.find(({ logicalId, status }) => logicalId === 'Nested' && status === 'UPDATE_FAILED')?.reason,
    ).toBe(
      `Embedded stack ${inner} was not successfully updated. Currently in UPDATE_ROLLBACK_IN_PROGRESS with reason: ` +
        'The following resource(s) failed to update: [Other].',
    );
    expect(cloud.sent()).toEqual(['Update thing', 'Other Update other', 'Update thing', 'Other Update other']);
    expect(cloud.requests[2]).toMatchObject({
      ResourceProperties: { Size: '1' },
      OldResourceProperties: { Size: '2' },
    });
    expect(lines(result.events).filter((line) => line.endsWith('UPDATE_ROLLBACK_IN_PROGRESS'))).toEqual([
      'Demo-Outer-Nested UPDATE_ROLLBACK_IN_PROGRESS',
      'Demo-Outer UPDATE_ROLLBACK_IN_PROGRESS',
      'Demo UPDATE_ROLLBACK_IN_PROGRESS',
    ]);
    expect([inner, outer].map((id) => cloud.describe(id.split('/')[1]).status)).toEqual([
      'UPDATE_ROLLBACK_COMPLETE',
      'UPDATE_ROLLBACK_COMPLETE',
    ]);
  });

  test('a nested stack that is removed from the template is deleted in the cleanup', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await deploy(cloud, {
      Resources: { Nested: aNested(aChild()), Beside: aSibling({ Value: 'a' }), Thing: aThing({ Id: 'mine' }) },
    });
    cloud.requests.length = 0;

    const result = await deploy(cloud, { Resources: { Thing: aThing({ Id: 'mine' }) } });

    expect(result.status).toBe('UPDATE_COMPLETE');
    expect(cloud.sent()).toEqual(['Delete thing']);
    expect(cloud.describe('Demo-Nested-SUFFIX000001').status).toBe('DELETE_COMPLETE');
  });

  test('the cleanup of a nested stack waits for the removed resources that depend on that stack', async () => {
    const cloud = new ScriptedCloud(byProperties);
    const Nested = aNested(aChild({}, { Old: aThing() }));
    await deploy(cloud, { Resources: { Nested, Dropped: aThing({}, { DependsOn: 'Nested' }) } });
    cloud.requests.length = 0;

    await deploy(cloud, { Resources: { Nested: aNested(aChild()) } });

    expect(cloud.sent()).toEqual(['Dropped Delete dropped', 'Old Delete old']);
  });
});

describe('a rollback that fails in a nested stack', () => {
  const template = (size: number, fails?: string): Template => ({
    Resources: {
      Nested: aNested(aChild({ Id: `id-${size}` }), { Size: size }),
      Last: aThing({ Size: size, Do: fails }, { DependsOn: 'Nested' }),
    },
  });

  async function stuck(): Promise<ScriptedCloud> {
    const cloud = new ScriptedCloud(byProperties, { rollbackPhysicalId: 'new' });
    await deploy(cloud, template(1));
    cloud.script = (request) =>
      request.LogicalResourceId === 'Thing' && request.ResourceProperties.Size === '1'
        ? { Status: 'FAILED', Reason: 'no way back', PhysicalResourceId: 'id-2' }
        : byProperties(request);
    expect((await deploy(cloud, template(2, 'fail-Update'))).status).toBe('UPDATE_ROLLBACK_FAILED');
    expect(cloud.describe('Demo-Nested-SUFFIX000001').status).toBe('UPDATE_ROLLBACK_FAILED');
    cloud.requests.length = 0;
    return cloud;
  }

  test('is continued through the root stack, even from a saved state', async () => {
    const cloud = await stuck();
    cloud.script = byProperties;
    cloud.reload();

    expect((await cloud.continueUpdateRollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(cloud.sent()).toEqual(['Update id-2', 'Last Update last', 'Delete id-2']);
    expect(cloud.describe('Demo-Nested-SUFFIX000001')).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      outputs: { Id: 'id-1' },
    });
  });

  test('skips a resource that is named as NestedStackName.LogicalId', async () => {
    const cloud = await stuck();
    await expect(cloud.continueUpdateRollback(['Nested'])).rejects.toThrow(
      'resourcesToSkip cannot list a nested stack, got [Nested]. ' +
        'Specify the resource that failed in it, as NestedStackName.LogicalId.',
    );
    await expect(cloud.continueUpdateRollback(['Other.Thing'])).rejects.toThrow(/^resourcesToSkip .*\[Other\.Thing\]/);

    expect((await cloud.continueUpdateRollback(['Demo-Nested-SUFFIX000001.Thing'])).status).toBe(
      'UPDATE_ROLLBACK_COMPLETE',
    );

    expect(cloud.sent()).toEqual(['Last Update last']);
  });
});

describe('delete', () => {
  test('deletes the nested stack with its parent, even from a saved state', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await deploy(cloud, {
      Resources: { Nested: aNested(aChild(), { Size: 3 }), After: aThing({}, { DependsOn: 'Nested' }) },
    });
    cloud.requests.length = 0;
    cloud.reload();

    expect((await cloud.destroy()).status).toBe('DELETE_COMPLETE');

    expect(cloud.sent()).toEqual(['After Delete after', 'Delete thing']);
    expect(cloud.requests[1]).toMatchObject({ ResourceProperties: { Size: '3' } });
    expect(cloud.describe('Demo-Nested-SUFFIX000001')).toMatchObject({
      status: 'DELETE_COMPLETE',
      resources: {},
      outputs: {},
    });
  });

  test('a failure in the nested stack fails the parent, and can be retried', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await deploy(cloud, { Resources: { Nested: aNested(aChild({ Do: 'fail-Delete' })) } });
    const { stackId } = cloud.describe('Demo-Nested-SUFFIX000001');

    expect(await cloud.destroy()).toMatchObject({
      status: 'DELETE_FAILED',
      reason: `Embedded stack ${stackId} was not successfully deleted: The following resource(s) failed to delete: [Thing].`,
    });

    cloud.script = () => ({ PhysicalResourceId: 'thing' });
    expect((await cloud.destroy()).status).toBe('DELETE_COMPLETE');
  });

  test('DeletionPolicy Retain leaves the nested stack alone', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await deploy(cloud, { Resources: { Nested: aNested(aChild(), {}, { DeletionPolicy: 'Retain' }) } });
    cloud.requests.length = 0;

    expect((await cloud.destroy()).status).toBe('DELETE_COMPLETE');

    expect(cloud.sent()).toEqual([]);
    expect(cloud.describe('Demo-Nested-SUFFIX000001').status).toBe('CREATE_COMPLETE');
  });
});

test('other stacks can import the exports of a nested stack', async () => {
  const cloud = new ScriptedCloud(byProperties);
  const child = { ...aChild(), Outputs: { Id: { Value: { Ref: 'Thing' }, Export: { Name: 'shared' } } } };
  await deploy(cloud, { Resources: { Nested: aNested(child) } });
  await cloud.deploy({ Resources: { Reader: aThing({ Of: { 'Fn::ImportValue': 'shared' } }) } }, {}, 'Importer');
  const { stackId } = cloud.describe('Demo-Nested-SUFFIX000001');

  expect(await cloud.destroy()).toMatchObject({
    status: 'DELETE_FAILED',
    reason: `Embedded stack ${stackId} was not successfully deleted: Export shared cannot be deleted as it is in use by Importer`,
  });
});

describe('without rollback', () => {
  const template = (child: Template, Do = 'nothing'): Template => ({
    Resources: { Nested: aNested(child), Last: aThing({ Do }, { DependsOn: 'Nested' }) },
  });

  const RETAIN = { DeletionPolicy: 'Retain' };

  async function paused(...attempts: readonly Template[]): Promise<ScriptedCloud> {
    const cloud = new ScriptedCloud(byProperties);
    cloud.rollsBack = false;
    for (const each of attempts) {
      await deploy(cloud, each);
      cloud.reload();
    }
    cloud.requests.length = 0;
    return cloud;
  }

  test('a nested stack whose creation failed keeps what succeeded, and is retried', async () => {
    const cloud = await paused(template(aChild({}, { Bad: aThing({ Do: 'fail-Create', Id: 'half' }) })));
    expect(cloud.describe('Demo-Nested-SUFFIX000001').status).toBe('CREATE_FAILED');

    const result = await deploy(cloud, template(aChild({}, { Bad: aThing() })));

    expect(cloud.sent()).toEqual(['Bad Create', 'Last Create', expect.stringMatching(/^Bad Delete/)]);
    expect(result.status).toBe('UPDATE_COMPLETE');
    expect(cloud.describe('Demo-Nested-SUFFIX000001').status).toBe('UPDATE_COMPLETE');
  });

  test.each([
    ['a retry', (cloud: ScriptedCloud) => deploy(cloud, template(aChild({ Id: 'b' }))), ['Delete a']],
    ['a rollback', (cloud: ScriptedCloud) => cloud.rollback(), ['Delete b']],
    ['a deletion', (cloud: ScriptedCloud) => cloud.destroy(), ['Delete a', 'Last Delete last', 'Delete b']],
  ])('a replacement in a nested stack is cleaned up by %s of the root', async (_, operation, sent) => {
    const cloud = await paused(template(aChild({ Id: 'a' })), template(aChild({ Id: 'b' }), 'fail-Update'));

    expect((await operation(cloud)).failed).toBe(false);

    expect(cloud.sent()).toEqual(sent);
  });

  test.each([
    ['a new nested stack', { Resources: { Last: aThing() } }, ['Thing', 'New']],
    ['an existing nested stack', template({ Resources: { Thing: aThing({}, RETAIN) } }), ['New']],
  ])('the new retained resources of %s are listed, and a rollback deletes them', async (_, stable, names) => {
    const child = { Resources: { Thing: aThing({}, RETAIN), New: aThing({}, { ...RETAIN, DependsOn: 'Thing' }) } };
    const cloud = await paused(stable, template(child, 'fail-Update'));

    expect(cloud.listNewRetained()).toEqual(names.map((name) => `Demo-Nested-SUFFIX000001.${name}`));
    await cloud.rollback();

    const deleted = cloud.requests.filter(({ RequestType }) => RequestType === 'Delete');
    expect(deleted.map(({ LogicalResourceId }) => LogicalResourceId).reverse()).toEqual(names);
  });

  test('a later rollback deletes what RetainExceptOnCreate would keep in a new nested stack', async () => {
    const child = { Resources: { Thing: aThing({}, { DeletionPolicy: 'RetainExceptOnCreate' }) } };
    const cloud = await paused({ Resources: { Last: aThing() } }, template(child, 'fail-Update'));

    await cloud.rollback();

    expect(cloud.sent()).toEqual(['Delete thing']);
  });
});

describe('a forced rollback', () => {
  const aRoot = (Id: string): Template => ({
    Resources: { Nested: aNested(aChild({ Id })), After: aThing({ Id: `after-${Id}` }, { DependsOn: ['Nested'] }) },
  });

  test('of a creation begins after the last resource of the root stack', async () => {
    const cloud = new ScriptedCloud(byProperties);
    cloud.forcesRollback = true;

    expect(await deploy(cloud, aRoot('a'))).toMatchObject({ status: 'ROLLBACK_COMPLETE', outputs: {} });
    expect(cloud.sent()).toEqual(['Create', 'After Create', 'After Delete after-a', 'Delete a']);
  });

  test('of a replacement deletes the new things, and none of the old ones', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await deploy(cloud, aRoot('a'));
    cloud.forcesRollback = true;

    expect((await deploy(cloud, aRoot('b'))).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(cloud.sent().slice(2).sort()).toEqual([
      'After Delete after-b',
      'After Update after-a',
      'Delete b',
      'Update a',
    ]);
  });
});
