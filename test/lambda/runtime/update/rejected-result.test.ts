/** The edges of the rule. ../../../lifecycles/mistakes plays it in whole stacks. */
import * as z from 'zod';
import { defineResource, type AnyContract } from '../../../../src/contract';
import { aRecordingHandler, fails, useRequests } from '../../../support/recording-handler';
import { aContext } from '../../../support/requests';
import { aHandler, aRuntime } from '../../../support/runtime';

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

describe('the rollback of a rejected result', () => {
  const OUTPUTS = { host: 'db.example', password: 'hunter2' };
  const DEFINITION = {
    resourceType: 'Custom::DatabaseUser',
    properties: z.object({ size: z.string() }),
    outputs: { host: 'string', password: 'string' },
  } as const;
  const CONTRACT = defineResource(DEFINITION);

  /** Sends an Update and its rollback, and returns the log. */
  async function rollBack(contract: AnyContract | undefined, result: object, read: (request: any) => unknown) {
    const definition = { contract, handlers: aHandler({ update: () => result, read }) };
    const runtime = aRuntime({}, { findDefinition: () => definition });
    const PhysicalResourceId = 'db-1~~51ab33cd';

    await runtime.handle(requests.update({ size: '1' }, { size: '2' }, { PhysicalResourceId }));
    await runtime.handle(requests.update({ size: '2' }, { size: '1' }, { PhysicalResourceId }), aContext(4_000));

    expect(requests.server.responses).toMatchObject([
      { Status: 'FAILED', PhysicalResourceId },
      { Status: 'SUCCESS', PhysicalResourceId },
    ]);
    return runtime.text;
  }

  test('responds with the declared outputs that read has for the restored thing', async () => {
    const read = jest.fn(() => ({ outputs: { ...OUTPUTS, etag: '7' }, properties: { size: '1' } }));

    await rollBack(CONTRACT, { outputs: {} }, read);

    const [update, rollback] = requests.server.responses;
    expect(read.mock.calls).toMatchObject([[{ physicalResourceId: 'db-1', properties: { size: '1' } }]]);
    expect(update?.Reason).toMatch(/password: expected string, got nothing\. If this is a rollback/);
    expect(rollback?.Data).toEqual(OUTPUTS);
  });

  test('does not call read if the contract has a secret, which read may only know as a filler', async () => {
    const read = jest.fn(() => ({ outputs: { ...OUTPUTS, password: 'shown-only-once' } }));

    await rollBack(defineResource({ ...DEFINITION, secretOutputs: ['password'] }), { outputs: {} }, read);

    const [update, rollback] = requests.server.responses;
    expect(update?.Reason).toContain("The rollback may erase the resource's outputs");
    expect(rollback?.Data).toBeUndefined();
    expect(read).not.toHaveBeenCalled();
  });

  test("is announced to erase the outputs if the result is read's own", async () => {
    const definition = { contract: CONTRACT, handlers: aHandler({ update: 'replace', read: () => ({ outputs: {} }) }) };

    await aRuntime({}, { findDefinition: () => definition }).handle(requests.update({ size: '1' }, { size: '1' }));

    expect(requests.server.response.Reason).toContain("The rollback may erase the resource's outputs");
  });

  test("keeps the valid outputs of read's own malformed result", async () => {
    const read = () => ({ outputs: OUTPUTS, active: true });
    const definition = { contract: CONTRACT, handlers: aHandler({ update: 'replace', read }) };
    const runtime = aRuntime({}, { findDefinition: () => definition });

    // The contract ignores `note`, so nothing is replaced.
    await runtime.handle(requests.update({ size: '1' }, { size: '1', note: 'new' }));
    await runtime.handle(requests.update({ size: '1', note: 'new' }, { size: '1' }));

    expect(requests.server.responses).toMatchObject([{ Status: 'FAILED' }, { Status: 'SUCCESS', Data: OUTPUTS }]);
  });

  test('is masked, because only the result of create may have shown that an output is secret', async () => {
    const contract = defineResource({ ...DEFINITION, outputs: { login: 'string' } });

    const log = await rollBack(contract, {}, () => ({ outputs: { login: 'hunter2' } }));

    expect(requests.server.responses[1]).toMatchObject({ Data: { login: 'hunter2' }, NoEcho: true });
    expect(log).not.toContain('hunter2');
  });

  test.each([
    ['read throws', CONTRACT, fails('The service is down.')],
    ['read hangs', CONTRACT, async () => new Promise(() => {})],
    ['read finds nothing', CONTRACT, () => undefined],
    ['read returns no outputs', CONTRACT, () => ({})],
    ['read omits an output', CONTRACT, () => ({ outputs: { host: 'db.example' } })],
    ["read's outputs are too large", CONTRACT, () => ({ outputs: { ...OUTPUTS, host: 'a'.repeat(5_000) } })],
    ['no contract declares the secrets', undefined, () => ({ outputs: OUTPUTS })],
  ])('has no outputs if %s', async (_case, contract, read) => {
    const log = await rollBack(contract, { active: true }, read);

    expect(requests.server.responses[1]?.Data).toBeUndefined();
    expect(log).toContain('has no outputs until its next Update');
  });
});
