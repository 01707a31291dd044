/** Secret outputs get `NoEcho`, and those of a poll bypass Step Functions. */
import type { ResourceRequest } from '../../../../lambda/runtime';
import { buildPollEvent, type Poll } from '../../../../lambda/shared/protocol/poll';
import { DELIVERY_RETURN, DELIVERY_VARIABLE } from '../../../../src/wire';
import { useRequests } from '../../../support/recording-handler';
import { aContext } from '../../../support/requests';
import { aHandler, aRuntime } from '../../../support/runtime';
import { SECRET_OUTPUTS } from '../../secret-outputs-table';

const requests = useRequests();
const outputs = { password: 'walnut-ferry' };

afterEach(() => delete process.env[DELIVERY_VARIABLE]);

test.each(SECRET_OUTPUTS)('NoEcho is $isSecret for $outputs', async (row) => {
  const create = ({ mask }: ResourceRequest) => (mask(row.masked), { outputs: row.outputs });

  await aRuntime({ create }).handle(requests.create({}));

  expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', NoEcho: row.isSecret });
});

test('a string that an earlier invocation has masked still counts', async () => {
  const { handle } = aRuntime({
    create: ({ mask }) => void mask('walnut-ferry'),
    update: () => ({ outputs: { login: 'shop:walnut-ferry' } }),
  });

  await handle(requests.create({}));
  await handle(requests.update({ size: '1' }, { size: '2' }));

  expect(requests.server.responses).toMatchObject([{ NoEcho: false }, { NoEcho: true }]);
});

test('a ready-made resource masks only what it declares', async () => {
  const definition = { handlers: aHandler({ create: () => ({ outputs }) }), isReadyMade: true };

  await aRuntime({}, { findDefinition: () => definition }).handle(requests.create({}));

  expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', NoEcho: false });
});

describe('a poll', () => {
  const aPoll = (fields: Partial<Poll> = { MayRespond: true }) => {
    const work = { PhysicalResourceId: 'db-1', Pending: 'restoring', Existed: false };
    return buildPollEvent(requests.create({}), { ...work, Since: '', Attempt: 1, Lost: 0, ...fields });
  };

  test.each([
    ['outside a VPC', {}],
    ['in a VPC', { [DELIVERY_VARIABLE]: DELIVERY_RETURN }],
  ])('sends its secret outputs itself, and returns none of them, %s', async (_place, environment) => {
    Object.assign(process.env, environment);

    const result = await aRuntime({ poll: () => ({ outputs }) }).handle(aPoll());

    expect(result).toEqual({ answered: true });
    expect(requests.server.response).toMatchObject({ PhysicalResourceId: 'db-1', Data: outputs, NoEcho: true });
  });

  test.each([
    ['has no secret', { outputs: { host: 'db.example' } }, undefined],
    ['has no outputs', { noEcho: true }, undefined],
    ['comes from an older responder, which would not protect the thing', { outputs }, {}],
  ])('returns its response if it %s', async (_case, returned, fields) => {
    const result = await aRuntime({ poll: () => returned }).handle(aPoll(fields));

    expect(result).toMatchObject({ answer: { Status: 'SUCCESS' } });
    expect(requests.server.responses).toEqual([]);
  });

  test.each([
    [300_000, 10_000],
    [8_000, 4_000],
  ])('with %i ms and no route to S3 returns its response within %i ms, and warns', async (remainingMs, limitMs) => {
    const start = Date.now();
    let time = start;
    const sleep = async (ms: number) => void (time += ms);
    const put = async (_url: string, { timeoutMs }: { readonly timeoutMs: number }) => {
      await sleep(timeoutMs);
      throw new Error('timed out');
    };
    const runtime = aRuntime({ poll: () => ({ outputs }) }, { put, sleep, now: () => time });

    const result = await runtime.handle(aPoll(), aContext(remainingMs));

    expect(result).toMatchObject({ answer: { Data: outputs, NoEcho: true } });
    expect(time - start).toBeLessThanOrEqual(limitMs + 1);
    expect(runtime.text).toContain('so Step Functions stores them');
  });
});
