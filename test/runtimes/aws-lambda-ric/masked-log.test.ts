/** Real loggers under Amazon's client, which writes to a descriptor of its own, as in Lambda. */
import { join } from 'node:path';
import { aFunction, aHost } from '../../local/lambda/fixture';
import { ROOT } from '../../src/support';
import { startResponseServer } from '../../support/fakes/response-server';
import { aCreate } from '../../support/requests';
import { findJson, LOGIN, MARK, readFrames } from '../masked-log';

/** Runs before the client, which reads the variable when it starts. */
const OPEN_LOG = `process.env._LAMBDA_TELEMETRY_LOG_FD = require('fs').openSync(process.env.FRAMES, 'a');`;

const KEY = ['-----BEGIN KEY-----', `${MARK}a`.repeat(13), `${MARK}b`.repeat(13), '-----END KEY-----'].join('\n');

const LIBRARIES = `
  const load = require('module').createRequire(${JSON.stringify(__filename)});
  const pino = load('pino');
  const [direct, buffered] = [pino(), pino(pino.destination({ sync: false }))];
  const powertools = new (load('@aws-lambda-powertools/logger').Logger)();
  const metrics = new (load('@aws-lambda-powertools/metrics').Metrics)({ namespace: 'orders' });
  const embedded = load('aws-embedded-metrics').createMetricsLogger();
  const { warn } = console;`;

const LOG_EVERYWHERE = `
  const key = mask(${JSON.stringify(KEY)});
  console.log('console', { password, key }, password);
  warn({ step: 'deep', a: { b: { c: { d: { toJSON: () => login } } } } });
  console.error(new Error('rejected ' + password));
  process.stderr.write(Buffer.from('stderr ' + password + '\\n'));
  direct.info({ login, port: 5432, driver: 'postgres' }, 'direct');
  buffered.info({ password }, 'buffered');
  powertools.info('powertools', { password });
  metrics.addMetadata('password', password).addMetric('Rows', 'Count', 154320).publishStoredMetrics();
  await embedded.setProperty('password', password).putMetric('Tables', 5432).flush();
  await new Promise((resolve) => buffered.flush(resolve));`;

async function run(format: string, apply: string, afterResponse = '') {
  const code = `${LIBRARIES}
    const login = JSON.parse(process.env.LOGIN);
    const { password } = login;
    const handler = require(${JSON.stringify(join(ROOT, 'assets/runtime'))}).defineHandler({
      apply: async ({ mask }) => { mask(process.env.LOGIN); ${apply} },
    });
    exports.handler = async (event, context) => { const sent = await handler(event, context); ${afterResponse}; return sent; };`;
  const base = aFunction(code, { timeoutSeconds: 30 }, { 'open-log.js': OPEN_LOG });
  const FRAMES = join(base.codePath, '..', `${base.functionName}.log`);
  const NODE_OPTIONS = `--require ${join(base.codePath, 'open-log.js')}`;
  const environment = { LOGIN, FRAMES, NODE_OPTIONS, AWS_LAMBDA_LOG_FORMAT: format };

  const server = await startResponseServer();
  const printed: string[] = [];
  const { host } = aHost({ runtimeClient: 'aws-lambda-ric', log: ({ message }) => printed.push(message) });
  host.putFunction({ ...base, environment });
  const { payload } = await host.invoke(base.functionArn, aCreate({ ResponseURL: server.url }));
  await Promise.all([host.close(), server.close()]);

  return { payload, printed, frames: readFrames(FRAMES) };
}

describe.each(['Text', 'JSON'])('in the format %s', (format) => {
  test('no logger writes a masked secret, and their lines stay valid', async () => {
    const { payload, printed, frames } = await run(format, LOG_EVERYWHERE);
    const lines = [...frames, ...printed];

    expect(payload).toMatchObject({ answered: true });
    expect(lines.filter((line) => line.includes(MARK))).toEqual([]);
    expect(frames.join()).toMatch(/console.*\*\*\*.*deep.*rejected \*\*\*/s);
    expect(printed).toContain('stderr ***');
    expect(findJson(lines, '"direct"')).toMatchObject({ login: '***', port: 5432, driver: 'postgres' });
    expect(findJson(lines, '"buffered"')).toMatchObject({ password: '***' });
    expect(findJson(lines, '"powertools"')).toMatchObject({ password: '***' });
    expect(findJson(lines, '"Rows"')).toMatchObject({
      _aws: { CloudWatchMetrics: [{ Namespace: 'orders' }] },
      Rows: 154320,
      password: '***',
    });
    expect(findJson(lines, '"Tables"')).toMatchObject({ Tables: 5432, password: '***' });
    if (format === 'JSON') expect(frames.map((line) => JSON.parse(line).level)).toEqual(['INFO', 'WARN', 'ERROR']);
  });

  test.each([
    ['an exception', `setImmediate(() => { throw Object.assign(new Error('lost ' + password), { login }); })`],
    ['a rejection', `Promise.reject(new Error('lost ' + password))`],
    ['a rejection with a string', `Promise.reject('lost ' + password)`],
  ])('%s after the response is reported without the secret', async (_, crash) => {
    const wait = 'await new Promise((resolve) => setTimeout(resolve, 10_000))';
    const { payload, printed, frames } = await run(format, '', `${crash}; ${wait}`);

    expect(payload).toHaveProperty('errorType');
    expect([...frames, ...printed].join()).toContain('lost ***');
    expect(JSON.stringify([payload, frames, printed])).not.toContain(MARK);
  });
});
