/** An app adds an `onUpdate` that repeats its deployed `onCreate`. */
import { Account, useFakeClients } from './services';
import type { Shape } from './shapes';
import { captureResponses, SmallStack } from './stack';
import { BLUE, LARGE, secret, tell, UPSERT, type Story } from './stories';

useFakeClients();
captureResponses();

describe.each([true, false])('with identity: %s', (isDeclared) => {
  // A seed accepts an edit without sending it.
  const edited: Partial<Shape>[] = [{ family: 'item', deletesBy: undefined, isDeclared }, LARGE];
  const play = async (versions: Story['versions'], access?: Story['access']) => tell({ versions, access, ends: '' });

  test('a later Update does not send it again', async () => {
    expect(await play([...edited, UPSERT, { props: { deleteUnknown: true } }])).toBe('deployed | | blue=large');
  });

  test('a function that cannot ask CloudFormation sends it only for a new rerunOn', async () => {
    const rerun = { ...UPSERT, props: { rerunOn: ['1'] } };

    expect(await play([...edited, UPSERT], 'denied')).toBe('deployed | | blue=small');
    expect(await play([...edited, rerun], 'denied')).toBe('deployed | PutItem | blue=large');
  });

  const call = secret('createSecret', { Name: 'blue', Description: 'small' });
  const without: Shape = { ...BLUE, isDeclared, props: { onCreate: call } };
  const added: Shape = { ...without, props: { onCreate: call, onUpdate: call } };

  test.each([undefined, 'denied'] as const)('the rollback of its removal sends nothing (%s)', async (access) => {
    const account = (Account.current = new Account(access));
    const stack = new SmallStack(true);
    await stack.deploy(added, 'AwsCall');

    const { status } = await stack.deploy(without, 'AwsCall', true);

    expect([status, account.calls]).toEqual(['rolled back', ['CreateSecret']]);
  });

  test('a call that cannot be repeated fails the deployment, and the thing stays', async () => {
    expect(await play([without, added])).toBe('rolled back | CreateSecret | blue=small');
  });
});
