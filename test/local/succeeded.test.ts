import { defineHandler } from '../../lambda/runtime';
import { LocalCloudFormation, LocalResource, succeeded } from '../../local';
import { writeAssembly } from './support/mini-assembly';

test('a result of an operation that went well is given back', async () => {
  const result = await new LocalResource(async ({ StackId, RequestId, LogicalResourceId }) => ({
    answer: { Status: 'SUCCESS', PhysicalResourceId: 'a', StackId, RequestId, LogicalResourceId },
  })).create();

  expect(succeeded(result)).toBe(result);
});

test('a failed request is an error that says what the handler did, caused by what it threw', async () => {
  const cause = new Error('no such table');
  const result = await new LocalResource(async () => {
    throw cause;
  }).create();

  expect(() => succeeded(result)).toThrow(
    new Error('Create failed: The function ended without an answer: the handler threw: no such table', { cause }),
  );
});

test('of a method that threw, it says the message alone: there is no log to look at', async () => {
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

test('a promise is refused, because it would pass for a success', async () => {
  const forgotten = new LocalResource(async () => {}).create();

  // @ts-expect-error the compiler refuses it, too
  expect(() => succeeded(forgotten)).toThrow(
    new Error('succeeded: expected a result, got a promise; write succeeded(await …)'),
  );
  await forgotten;
});
