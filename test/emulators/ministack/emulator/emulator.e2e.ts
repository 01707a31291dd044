/** Asserts how the emulator differs from CloudFormation, so that an upgrade reveals any change. */
import { CreateStackCommand, DeleteStackCommand } from '@aws-sdk/client-cloudformation';
import { IAM } from '@aws-sdk/client-iam';
import { createProbe, updateProbe, type Probe } from './probe';
import { cloudFormation, describeStack, events, outputs, reasons, settled, statuses } from '../support/emulator';

let count = 0;
async function probe(wanted: Probe) {
  count += 1;
  const name = `probe-${count}`;
  const status = await createProbe(name, wanted);
  return { name, status, events: await events(name) };
}

test('the response URL is plain HTTP on the port of the emulator and not signed', async () => {
  const { name, status } = await probe({ work: 'respond({ Data: { url: event.ResponseURL } });', outputs: ['url'] });

  expect(status).toBe('CREATE_COMPLETE');
  const url = new URL((await outputs(name)).url ?? '');
  expect(url.protocol).toBe('http:');
  expect(url.port).toBe(new URL(process.env.AWS_ENDPOINT_URL ?? '').port);
  expect(url.pathname).toMatch(/^\/_ministack\/cfn-response\/[0-9a-f-]{36}$/);
  expect(url.search).toBe('');
});

test("scalars become strings in Python's format, so doubles differ from CloudFormation's", async () => {
  const { name } = await probe({
    work: 'respond({ Data: { properties: JSON.stringify(event.ResourceProperties) } });',
    properties: { whole: 14, yes: true, nested: [{ no: false }], big: 500000000.5, small: 0.00001 },
    outputs: ['properties'],
  });

  const { ServiceToken, ...rest } = JSON.parse((await outputs(name)).properties ?? '');
  expect(ServiceToken).toMatch(/^arn:aws:lambda:/);
  expect(rest).toEqual({
    ServiceTimeout: '1',
    whole: '14',
    yes: 'true',
    nested: [{ no: 'false' }],
    big: '500000000.5',
    small: '1e-05',
  });
});

test('after a function throws, the resource waits for its whole ServiceTimeout', async () => {
  const { status, events: all } = await probe({ work: "throw new Error('no response');" });

  expect(status).toBe('ROLLBACK_COMPLETE');
  expect(reasons(all, 'Probe')).toEqual([
    "Custom resource 'Probe' timed out after 1s waiting for ResponseURL callback",
  ]);
});

test('the time a handler takes does not count towards ServiceTimeout', async () => {
  const { status } = await probe({ work: 'setTimeout(() => respond({}), 2000);' });

  expect(status).toBe('CREATE_COMPLETE');
});

test("a failure's reason has no prefix, and no Delete follows a failed Create", async () => {
  const { status, events: all } = await probe({
    work: "respond({ Status: 'FAILED', Reason: 'rejected', PhysicalResourceId: 'half-created' });",
  });

  expect(status).toBe('ROLLBACK_COMPLETE');
  expect(reasons(all, 'Probe')).toEqual(['rejected']);
  expect(statuses(all, 'Probe')).toEqual(['CREATE_IN_PROGRESS', 'CREATE_FAILED']);
});

test('a response of more than 4,096 bytes is accepted', async () => {
  const { status } = await probe({ work: "respond({ Data: { big: 'x'.repeat(5000) } });" });

  expect(status).toBe('CREATE_COMPLETE');
});

test('a response without a physical ID is accepted, and the request ID is used instead', async () => {
  const { status, events: all } = await probe({ work: 'respond({ PhysicalResourceId: undefined });' });

  expect(status).toBe('CREATE_COMPLETE');
  expect(
    all.find(
      ({ LogicalResourceId, ResourceStatus }) => LogicalResourceId === 'Probe' && ResourceStatus === 'CREATE_COMPLETE',
    )?.PhysicalResourceId,
  ).toMatch(/^[0-9a-f-]{36}$/);
});

test("a response with another request's IDs is accepted", async () => {
  const { status } = await probe({
    work: "respond({ RequestId: 'another', StackId: 'another', LogicalResourceId: 'Another' });",
  });

  expect(status).toBe('CREATE_COMPLETE');
});

test('an attribute that Data lacks fails the stack, as in CloudFormation', async () => {
  const { status } = await probe({ work: 'respond({ Data: {} });', outputs: ['missing'] });

  expect(status).toBe('ROLLBACK_COMPLETE');
});

test('the function runs on the local Node.js, regardless of its runtime', async () => {
  const { name } = await probe({ work: 'respond({ Data: { version: process.version } });', outputs: ['version'] });

  expect((await outputs(name)).version).toBe(process.version);
});

test('a topic is rejected as a ServiceToken', async () => {
  await cloudFormation.send(
    new CreateStackCommand({
      StackName: 'topic',
      TemplateBody: JSON.stringify({
        Resources: {
          Topic: { Type: 'AWS::SNS::Topic' },
          Probe: { Type: 'Custom::Probe', Properties: { ServiceToken: { Ref: 'Topic' } } },
        },
      }),
    }),
  );

  expect(await settled('topic')).toBe('ROLLBACK_COMPLETE');
  expect(reasons(await events('topic'), 'Probe')).toEqual([
    expect.stringMatching(
      /^Custom resource ServiceToken 'arn:aws:sns:.*' not found\. Ensure the Lambda function is provisioned/,
    ),
  ]);
});

test('a Delete is sent when the stack is deleted', async () => {
  const { name } = await probe({ work: 'respond({});' });
  const { StackId = '' } = await describeStack(name);

  await cloudFormation.send(new DeleteStackCommand({ StackName: name }));

  expect(await settled(StackId)).toBe('DELETE_COMPLETE');
  expect(statuses(await events(StackId), 'Probe')).toEqual([
    'CREATE_IN_PROGRESS',
    'CREATE_COMPLETE',
    'DELETE_IN_PROGRESS',
    'DELETE_COMPLETE',
  ]);
});

test('an update also reports events for unchanged resources', async () => {
  const { name } = await probe({ work: 'respond({});', properties: { size: 1 } });

  expect(await updateProbe(name, { work: 'respond({});', properties: { size: 2 } })).toBe('UPDATE_COMPLETE');

  expect(statuses(await events(name), 'Function')).toEqual([
    'CREATE_IN_PROGRESS',
    'CREATE_COMPLETE',
    'UPDATE_IN_PROGRESS',
    'UPDATE_COMPLETE',
  ]);
});

test('a replaced resource receives its Delete, but there is no event for it and no cleanup status', async () => {
  const byName = 'respond({ PhysicalResourceId: event.ResourceProperties.name });';
  const { name } = await probe({ work: byName, properties: { name: 'old' } });

  expect(await updateProbe(name, { work: byName, properties: { name: 'new' } })).toBe('UPDATE_COMPLETE');

  const all = await events(name);
  expect(statuses(all, 'Probe')).toEqual([
    'CREATE_IN_PROGRESS',
    'CREATE_COMPLETE',
    'UPDATE_IN_PROGRESS',
    'UPDATE_COMPLETE',
  ]);
  expect(statuses(all, name)).not.toContain('UPDATE_COMPLETE_CLEANUP_IN_PROGRESS');
});

test('a cleanup Delete that fails is not retried', async () => {
  const byName = 'respond({ PhysicalResourceId: event.ResourceProperties.name });';
  const { name } = await probe({
    work: byName,
    properties: { name: 'old', onDelete: { Status: 'FAILED', Reason: 'stays' } },
  });

  expect(await updateProbe(name, { work: byName, properties: { name: 'new' } })).toBe('UPDATE_COMPLETE');

  expect(reasons(await events(name), 'Probe')).toEqual(['stays']);
});

test('an update of the password policy keeps an omitted setting, which AWS resets', async () => {
  const iam = new IAM();
  await iam.updateAccountPasswordPolicy({ RequireSymbols: true });

  await iam.updateAccountPasswordPolicy({ MinimumPasswordLength: 14 });

  const { PasswordPolicy } = await iam.getAccountPasswordPolicy({});
  await iam.deleteAccountPasswordPolicy({});
  expect(PasswordPolicy).toMatchObject({ MinimumPasswordLength: 14, RequireSymbols: true });
});
