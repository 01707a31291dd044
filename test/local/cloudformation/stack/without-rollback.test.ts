/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/stack-failure-options.html */
import { aTemplate, aThing, CloudOptions, Script, ScriptedCloud, statuses } from '../../support/scripted-cloud';

/** Returns the property `Id`, or the logical ID. With `Fails`, a Create or Update fails. */
const byProperties: Script = (request) => {
  const { Id = request.LogicalResourceId.toLowerCase(), Fails } = request.ResourceProperties;
  const given = 'PhysicalResourceId' in request ? request.PhysicalResourceId : undefined;
  if (request.RequestType === 'Delete') return { PhysicalResourceId: given };
  if (Fails === undefined) return { PhysicalResourceId: Id };
  return { Status: 'FAILED', Reason: 'no', PhysicalResourceId: Fails === 'yes' ? (given ?? 'half') : Fails };
};

const FAILS = { Fails: 'yes' };
const after = (properties: Record<string, unknown> = {}) => aThing(properties, { DependsOn: 'Thing' });

/** Deploys each template without rollback, and reloads the state after each. */
async function deployed(templates: readonly unknown[], options: CloudOptions = {}): Promise<ScriptedCloud> {
  const cloud = new ScriptedCloud(byProperties, options);
  cloud.rollsBack = false;
  for (const template of templates) {
    await cloud.deploy(template);
    cloud.reload();
  }
  cloud.requests.length = 0;
  return cloud;
}

describe('a failed creation', () => {
  const failing = aTemplate(FAILS, { After: after(), Beside: aThing(), Far: aThing({}, { DependsOn: 'Beside' }) });
  const fixed = { Resources: { ...failing.Resources, Thing: aThing() } };

  test('stops only what depends on the failure, and deletes nothing', async () => {
    const cloud = await deployed([]);

    const result = await cloud.deploy(failing);

    expect(result).toMatchObject({ status: 'CREATE_FAILED', failed: true });
    expect(cloud.sent()).toEqual(['Create', 'Beside Create', 'Far Create']);
  });

  test.each([
    ['create-first', ['Create', 'After Create', 'Delete half']],
    ['delete-first', ['Delete half', 'Create', 'After Create']],
  ] as const)('is retried %s, without what succeeded', async (retriedCreate, sent) => {
    const cloud = await deployed([failing], { retriedCreate });

    expect((await cloud.deploy(fixed)).status).toBe('UPDATE_COMPLETE');
    expect(cloud.sent()).toEqual(sent);
  });

  test('is retried with the same template, too', async () => {
    const cloud = await deployed([failing]);

    expect((await cloud.deploy(failing)).status).toBe('UPDATE_FAILED');
    expect(cloud.sent()).toEqual(['Create']);
  });

  test('gets no Delete when the retry returns the ID of the failure', async () => {
    const cloud = await deployed([aTemplate({ Fails: 'thing' })]);

    await cloud.deploy(aTemplate());

    expect(cloud.sent()).toEqual(['Create']);
  });

  test.each([1, 2])('is rolled back to an empty stack after %i attempts', async (attempts) => {
    const cloud = await deployed(Array(attempts).fill(failing));

    expect(await cloud.rollback()).toMatchObject({ status: 'ROLLBACK_COMPLETE', failed: false });
    expect([...cloud.sent()].sort()).toEqual(['Beside Delete beside', 'Delete half', 'Far Delete far']);
    expect((await cloud.deploy(fixed)).status).toBe('CREATE_COMPLETE');
  });
});

describe('a failed Update', () => {
  const stable = aTemplate({ Size: 1 });
  const failing = aTemplate({ Size: 2, ...FAILS });
  const sizes = ({ requests }: ScriptedCloud) =>
    requests.map(
      (request) =>
        request.RequestType === 'Update' &&
        `${request.OldResourceProperties.Size} to ${request.ResourceProperties.Size}`,
    );

  test('is rolled back on its own, and the stack pauses', async () => {
    const cloud = await deployed([stable]);

    const { events } = await cloud.deploy(failing);

    expect(sizes(cloud)).toEqual(['1 to 2', '2 to 1']);
    expect(statuses(events)).toEqual([
      'Demo UPDATE_IN_PROGRESS',
      'Thing UPDATE_IN_PROGRESS',
      'Thing UPDATE_FAILED',
      'Thing UPDATE_ROLLBACK_IN_PROGRESS',
      'Thing UPDATE_ROLLBACK_COMPLETE',
      'Demo UPDATE_FAILED',
    ]);
  });

  test.each(['reverted', 'kept'] as const)('that is %s is retried from the last success', async (variant) => {
    const cloud = await deployed([stable, failing], { failedUpdateWithoutRollback: variant });

    expect((await cloud.deploy(aTemplate({ Size: 3 }))).status).toBe('UPDATE_COMPLETE');
    expect(sizes(cloud)).toEqual(['1 to 3']);
  });

  test.each([
    ['reverted', []],
    ['kept', ['2 to 1']],
  ] as const)('that is %s gets %j from the rollback of the stack', async (variant, sent) => {
    const cloud = await deployed([stable, failing], { failedUpdateWithoutRollback: variant });

    expect((await cloud.rollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(sizes(cloud)).toEqual(sent);
  });

  test('whose own rollback failed is sent again by the same template', async () => {
    const cloud = await deployed([stable]);
    cloud.script = () => ({ Status: 'FAILED', Reason: 'down', PhysicalResourceId: 'thing' });
    await cloud.deploy(aTemplate({ Size: 2 }));
    cloud.script = byProperties;

    expect((await cloud.deploy(aTemplate({ Size: 2 }))).status).toBe('UPDATE_COMPLETE');
    expect(sizes(cloud)).toEqual(['1 to 2', '2 to 1', '1 to 2']);
  });

  test('with another ID has that ID deleted by the next operation', async () => {
    const cloud = await deployed([stable, aTemplate({ Fails: 'other' })]);

    await cloud.deploy(stable);

    expect(cloud.sent()).toEqual(['Delete other']);
  });

  test('allows no deployment with rollback, and a stable stack has nothing to roll back', async () => {
    const cloud = await deployed([stable, failing]);
    cloud.rollsBack = true;

    await expect(cloud.deploy(stable)).rejects.toThrow(
      'Demo: This stack is currently in a non-terminal [UPDATE_FAILED] state. ' +
        'Deploy it without rollback again (--no-rollback, or rollback: false), or roll it back first.',
    );
    await cloud.rollback();
    await expect(cloud.rollback()).rejects.toThrow(
      'Demo is in UPDATE_ROLLBACK_COMPLETE state, so there is nothing to roll back.',
    );
  });
});

describe('resources with Retain', () => {
  const retained = (attributes = {}) => aThing({}, { DeletionPolicy: 'Retain', ...attributes });
  const stable = { Resources: { Old: retained() } };
  const Last = aThing(FAILS, { DependsOn: 'New' });
  const failing = { Resources: { Old: retained(), New: retained({ DependsOn: 'Old' }), Last } };

  test.each([
    ['an update', [stable, failing], ['New']],
    ['a retried update', [stable, failing, failing], ['New']],
    ['a creation', [failing], ['New', 'Old']],
    ['a retried creation', [failing, failing], ['New', 'Old']],
  ])('are listed after %s if they are new, and the rollback deletes exactly those', async (_, attempts, names) => {
    const cloud = await deployed(attempts);

    expect([...cloud.listNewRetained()].sort()).toEqual(names);
    await cloud.rollback();

    expect(cloud.sent()).toEqual(['Last Delete half', ...names.map((name) => `${name} Delete ${name.toLowerCase()}`)]);
    expect(cloud.listNewRetained()).toEqual([]);
  });

  test('are kept by a deletion of the paused stack', async () => {
    const cloud = await deployed([stable, failing]);

    await cloud.destroy();

    expect(cloud.sent()).toEqual(['Last Delete half']);
  });

  test('are kept by a rollback that only continues an automatic one', async () => {
    const cloud = new ScriptedCloud(byProperties);
    await cloud.deploy(aTemplate());
    cloud.script = (request) => (request.RequestType === 'Update' ? { Status: 'FAILED' } : byProperties(request));
    const stuck = await cloud.deploy(aTemplate({ Size: 2 }, { New: retained() }, { DependsOn: 'New' }));
    cloud.script = byProperties;

    expect(stuck.status).toBe('UPDATE_ROLLBACK_FAILED');
    expect(cloud.listNewRetained()).toEqual([]);
    expect(statuses((await cloud.rollback()).events)).toContain('New DELETE_SKIPPED');
  });
});

describe('replacements in attempts that failed later', () => {
  const attempts = [aTemplate({ Id: 'a' }), ...['b', 'c'].map((Id) => aTemplate({ Id }, { After: after(FAILS) }))];

  test.each([
    ['a retry', (cloud: ScriptedCloud) => cloud.deploy(aTemplate({ Id: 'c' })), ['a', 'b']],
    ['a retry with an earlier ID', (cloud: ScriptedCloud) => cloud.deploy(aTemplate({ Id: 'b' })), ['a', 'c']],
    ['a rollback', (cloud: ScriptedCloud) => cloud.rollback(), ['b', 'c']],
    ['a deletion', (cloud: ScriptedCloud) => cloud.destroy(), ['a', 'b', 'c']],
  ])('are deleted by %s, except the one that stays', async (_, operation, ids) => {
    const cloud = await deployed(attempts);

    expect((await operation(cloud)).failed).toBe(false);

    const deletes = cloud.sent().filter((line) => line.includes('Delete'));
    expect(deletes.sort()).toEqual(['After Delete half', ...ids.map((id) => `Delete ${id}`)]);
  });

  test('a rollback undoes the in-place changes to the replaced thing', async () => {
    const failing = (properties: Record<string, unknown>) => aTemplate(properties, { After: after(FAILS) });
    const cloud = await deployed([aTemplate({ Id: 'a' }), failing({ Id: 'a', Size: 2 }), failing({ Id: 'b' })]);

    await cloud.rollback();

    expect(cloud.sent()).toEqual(['Update a', 'After Delete half', 'Delete b']);
    expect(cloud.requests[0]).toMatchObject({ OldResourceProperties: { Id: 'a', Size: '2' } });
  });

  test('are kept where UpdateReplacePolicy retains them', async () => {
    const retained = (Id: string, more = {}) => aTemplate({ Id }, more, { UpdateReplacePolicy: 'Retain' });
    const cloud = await deployed([retained('a'), retained('b', { After: after(FAILS) })]);

    await cloud.destroy();

    expect(cloud.sent()).toEqual(['After Delete half', 'Delete b']);
  });
});

test('resources that only a failed attempt declared are deleted before their dependencies', async () => {
  const more = { Base: aThing(), Top: aThing(FAILS, { DependsOn: 'Base' }) };
  const cloud = await deployed([aTemplate(), aTemplate({}, more)]);

  const { events } = await cloud.deploy(aTemplate());

  expect(statuses(events).filter((line) => line.includes('DELETE'))).toEqual([
    'Top DELETE_IN_PROGRESS',
    'Top DELETE_COMPLETE',
    'Base DELETE_IN_PROGRESS',
    'Base DELETE_COMPLETE',
  ]);
});

test('a resource of an AWS type cannot be replaced', async () => {
  const bucket = (BucketName: string) => ({
    Resources: { Bucket: { Type: 'AWS::S3::Bucket', Properties: { BucketName } } },
  });
  const cloud = await deployed([bucket('one')]);

  expect(await cloud.deploy(bucket('two'))).toMatchObject({
    status: 'UPDATE_FAILED',
    reason: 'Replacement type updates not supported on stack with disable-rollback.',
  });
  expect(cloud.describe().resources.Bucket?.physicalId).toBe('one');
});
