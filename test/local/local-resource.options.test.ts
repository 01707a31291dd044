import { respondingWith, Event } from './in-process/plain-handler';
import { LocalResource, LocalResourceOptions } from '../../local';

/** Fails every Create and Update with `size: 0`. */
function aResource(options: LocalResourceOptions) {
  const { handler, events } = respondingWith(({ RequestType, ResourceProperties, PhysicalResourceId }) =>
    RequestType !== 'Delete' && ResourceProperties.size === '0'
      ? { Status: 'FAILED', Reason: 'no', PhysicalResourceId: PhysicalResourceId ?? 'half' }
      : { PhysicalResourceId: PhysicalResourceId ?? 'a' },
  );
  const line = ({ RequestType, PhysicalResourceId, ResourceProperties, OldResourceProperties }: Event) =>
    [RequestType, PhysicalResourceId, OldResourceProperties?.size, ResourceProperties.size]
      .filter((part) => part !== undefined)
      .join(' ');
  return { resource: new LocalResource(handler, options), events, sent: () => events.map(line) };
}

describe('with rollback: false', () => {
  test('nothing follows a failed Create, and the resource can be deleted but not updated', async () => {
    const { resource, sent } = aResource({ rollback: false });

    expect(await resource.create({ size: 0 })).toMatchObject({ status: 'FAILED', rollback: undefined });
    await expect(resource.update({ size: 1 })).rejects.toThrow('not created');
    await resource.delete();

    expect(sent()).toEqual(['Create 0', 'Delete half 0']);
    expect(resource.physicalResourceId).toBeUndefined();
  });

  test('create retries a failed Create, and the failed one is deleted', async () => {
    const { resource, sent } = aResource({ rollback: false });
    await resource.create({ size: 0 });

    const retried = await resource.create({ size: 1 });
    await resource.update({ size: 2 });

    expect(retried).toMatchObject({ status: 'SUCCESS', cleanup: { physicalResourceId: 'half' } });
    expect(sent()).toEqual(['Create 0', 'Create 1', 'Delete half 0', 'Update a 1 2']);
    await expect(resource.create()).rejects.toThrow('already exists');
  });

  test('nothing follows a failed Update, and later requests have the last good properties', async () => {
    const { resource, sent } = aResource({ rollback: false });
    await resource.create({ size: 1 });

    expect(await resource.update({ size: 0 })).toMatchObject({ status: 'FAILED', rollback: undefined });
    await resource.update({ size: 0 });
    await resource.delete();

    expect(sent()).toEqual(['Create 1', 'Update a 1 0', 'Update a 1 0', 'Delete a 1']);
  });

  test('the variant that reverts a failed Update can be chosen', async () => {
    const { resource, sent } = aResource({ rollback: false, failedUpdateWithoutRollback: 'reverted' });
    await resource.create({ size: 1 });

    expect(await resource.update({ size: 0 })).toMatchObject({ rollback: { status: 'SUCCESS' } });
    expect(sent()).toEqual(['Create 1', 'Update a 1 0', 'Update a 0 1']);
  });
});

test('stackName, logicalResourceId and serviceTimeout reach the handler', async () => {
  const { resource, events } = aResource({ stackName: 'Shop', logicalResourceId: 'Bob', serviceTimeout: 60 });

  await resource.create();

  expect(events).toMatchObject([
    {
      StackId: expect.stringContaining(':stack/Shop/'),
      LogicalResourceId: 'Bob',
      ResourceProperties: { ServiceTimeout: '60' },
    },
  ]);
  expect(resource.physicalResourceId).toBe('a');
});

test.each([{ stackName: '1st' }, { logicalResourceId: 'a-b' }, { serviceTimeout: 0.5 }, { serviceTimeout: 3601 }])(
  '%j is rejected, as AWS would',
  (options) => {
    expect(() => aResource(options)).toThrow(`LocalResource: ${Object.keys(options).join()} must be`);
  },
);
