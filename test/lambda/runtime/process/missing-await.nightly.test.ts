import { RACE, setUpFunctions } from './missing-await';

const { runHandler, runJob, finished } = setUpFunctions({ runtimeClient: 'bootstrap' });

test('a request that hangs costs 10 seconds, and stays green', async () => {
  const [handler, job] = await Promise.all([runHandler(`create: ${RACE}`), runJob(RACE)]);

  expect([handler.response?.Status, ...job.payloads]).toEqual(['SUCCESS', null]);
  expect(Math.max(handler.elapsedMs, job.elapsedMs)).toBeLessThan(20_000);
});

test('the wait goes on for longer than 10 seconds while requests begin and end', async () => {
  const write = `async () => { for (let row = 0; row < 20; row += 1) await call('slow'); await call('reject'); }`;

  const { response } = await runHandler(`create: () => void (${write})()`);

  expect([response?.Status, finished.length]).toEqual(['FAILED', 21]);
});
