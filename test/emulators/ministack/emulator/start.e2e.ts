/** The words by which `startEmulator` recognizes a taken port are those of the real ministack. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { findFreePort, getPort } from '../../../support/port';
import { ONE_LOCAL_PORT, startMinistack } from '../support/ministack';

test('ministack gets another port if its first one is taken', async () => {
  const other = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(other, 'listening');
  const choosePort = jest.fn(findFreePort).mockResolvedValueOnce(getPort(other));

  const ministack = await startMinistack(ONE_LOCAL_PORT, { choosePort }).finally(() => other.close());

  const response = await fetch(`${ministack.endpoint}/_ministack/health`).finally(async () => ministack.stop());
  expect(response.status).toBe(200);
  expect(choosePort).toHaveBeenCalledTimes(2);
});
