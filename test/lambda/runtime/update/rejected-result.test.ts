/** The edges of the rule. ../../../lifecycles/mistakes plays it in whole stacks. */
import { aRecordingHandler, useRequests } from '../../../support/recording-handler';

const requests = useRequests();

test.each([
  ['a stray field', { active: true }, 'SUCCESS'],
  ['a stray field and another ID', { physicalResourceId: 'u-2', active: true }, 'SUCCESS'],
  ['an invalid pending state', { pending: undefined }, 'FAILED'],
  ["aws-cdk-lib's pending state", { IsComplete: false }, 'FAILED'],
  ['a reported failure', { Status: 'FAILED' }, 'FAILED'],
])('%s fails an Update and its retry, and keeps the ID (%j, rollback: %s)', async (_case, result, rollback) => {
  const { handle } = aRecordingHandler({ update: () => result });

  await handle(requests.update({ size: '1' }, { size: '2' }, { RequestId: 'deployment' }));
  await handle(requests.update({ size: '2' }, { size: '1' }, { RequestId: 'rollback' }));
  await handle(requests.update({ size: '1' }, { size: '2' }, { RequestId: 'retry' }));

  expect(requests.server.responses).toMatchObject(
    ['FAILED', rollback, 'FAILED'].map((Status) => ({ Status, PhysicalResourceId: 'bob' })),
  );
});

test('the reason names the new ID of a rejected result', async () => {
  const { handle } = aRecordingHandler({ update: () => ({ physicalResourceId: 'u-2', active: true }) });

  await handle(requests.update({ size: '1' }, { size: '2' }));

  expect(requests.server.response.Reason).toContain('The old ID stays, so "u-2" may be orphaned.');
});
