/** How the suites start ministack and moto. A small server takes their place. */
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import { type EmulatorCommand, startEmulator } from '../support/emulator-process';
import { getPort } from '../support/port';

const SERVER = `
  const server = require('node:http').createServer((request, response) => {
    if (request.url !== '/crash') return response.end('emulator');
    console.error('out of memory');
    process.exit(3);
  });
  server.listen(process.env.PORT, '127.0.0.1', () => console.log('Running on http://127.0.0.1:' + server.address().port));`;

const aCommand = (script: string, port = 0): EmulatorCommand => ({
  name: 'fake',
  program: process.execPath,
  args: ['-e', script],
  variables: { PORT: String(port) },
});

const other = createServer((_request, response) => response.end('other'));
beforeAll(async () => once(other.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void other.close());

test('an emulator that exits before it listens is reported with its output, and is not started again', async () => {
  const createCommand = jest.fn(() => aCommand("console.log('loading'); console.error('no module'); process.exit(3)"));

  await expect(startEmulator(createCommand)).rejects.toThrow(
    'fake exited with 3. Its last output:\nloading\nno module',
  );
  expect(createCommand).toHaveBeenCalledTimes(1);
});

test('an emulator that is not installed is reported', async () => {
  const command = { name: 'fake', program: `${__dirname}/missing` };

  await expect(startEmulator(() => command)).rejects.toThrow(/^fake could not be started .*ENOENT/);
});

test('an emulator that exits later is reported with its output', async () => {
  const exits = new EventEmitter();
  const reported = once(exits, 'report');
  const onExit = (report: string) => exits.emit('report', report);
  const emulator = await startEmulator(() => aCommand(SERVER), onExit);

  await expect(fetch(`${emulator.endpoint}/crash`)).rejects.toThrow('fetch failed');

  expect(await reported).toEqual([expect.stringMatching(/^fake exited with 3\. .*out of memory$/s)]);
  await emulator.stop();
});

test('an emulator that is stopped is not reported', async () => {
  const onExit = jest.fn();
  const emulator = await startEmulator(() => aCommand(SERVER), onExit);

  await emulator.stop();

  expect(onExit).not.toHaveBeenCalled();
});

test('a taken port gets another try, although its server responds', async () => {
  const ports = [getPort(other), 0];

  const emulator = await startEmulator(() => aCommand(SERVER, ports.shift()));

  const body = await (await fetch(emulator.endpoint)).text();
  await emulator.stop();
  expect(body).toBe('emulator');
  expect(ports).toEqual([]);
});

test('the third taken port is reported', async () => {
  const createCommand = jest.fn(() => aCommand(SERVER, getPort(other)));

  await expect(startEmulator(createCommand)).rejects.toThrow('address already in use');
  expect(createCommand).toHaveBeenCalledTimes(3);
});
