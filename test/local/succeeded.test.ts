import { defineHandler } from '../../lambda/runtime';
import { LocalCloudFormation, LocalResource, succeeded } from '../../local';
import { writeAssembly } from './support/mini-assembly';

test('the result of a successful operation is returned', async () => {
  const result = await new LocalResource(async ({ StackId, RequestId, LogicalResourceId }) => ({
    answer: { Status: 'SUCCESS', PhysicalResourceId: 'a', StackId, RequestId, LogicalResourceId },
  })).create();

  expect(succeeded(result)).toBe(result);
});

test("a failed request throws with the reason, and with the handler's error as the cause", async () => {
  const cause = new Error('no such table');
  const result = await new LocalResource(async () => {
    throw cause;
  }).create();

  expect(() => succeeded(result)).toThrow(
    expect.objectContaining({ message: expect.stringMatching(/^Create failed: .*no such table$/), cause }),
  );
});

test('if a method threw, the error has only its message, because there is no log group to refer to', async () => {
  const cause = new Error('no such table');
  const create = (): never => {
    throw cause;
  };
  const handler = defineHandler({ create, update: () => undefined, delete: () => undefined });
  const result = await new LocalResource(handler).create();

  expect(() => succeeded(result)).toThrow(new Error('Create failed: no such table', { cause }));
});

test('a failed stack is an error with its status and its first reason', async () => {
  const template = { Resources: { Table: { Type: 'AWS::DynamoDB::Table' } } };
  const cloudFormation = new LocalCloudFormation(writeAssembly({ stacks: { Demo: { template } } }), {
    failures: () => 'no capacity',
  });
  const result = await cloudFormation.deploy();
  await cloudFormation.close();

  expect(() => succeeded(result)).toThrow(new Error('Demo: ROLLBACK_COMPLETE, failed: no capacity'));
});

test('a promise is rejected, because it would pass for a success', async () => {
  const forgotten = new LocalResource(async () => {}).create();

  // @ts-expect-error the compiler rejects it, too
  expect(() => succeeded(forgotten)).toThrow(
    new Error('succeeded() received a promise instead of a result. Write succeeded(await …).'),
  );
  await forgotten;
});
