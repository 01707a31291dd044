/** Lets handlers fail with what real HTTP clients and Knex throw, and searches the reason and the log for secrets. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { after, test } from 'node:test';
import { inspect } from 'node:util';

const require = createRequire(import.meta.url);
const axios = require('axios');
const { got } = require('got');
const knex = require('knex');
const { default: ky } = require('ky');
const { request: octokit } = require('@octokit/request');
const kit = createRequire(new URL('../../../package.json', import.meta.url));
const { LocalResource } = kit('cdk-custom-resource-kit/local');
const { defineHandler } = kit('cdk-custom-resource-kit/runtime');
const fc = kit('fast-check');
const { PGlite } = kit('@electric-sql/pglite');
const { PGLiteSocketServer } = kit('@electric-sql/pglite-socket');

const TOKEN = 'k7Qm2xVb9TzL4wRd';

const server = createServer((_request, response) => {
  response.writeHead(403, { 'content-type': 'application/json', 'set-cookie': `session=${TOKEN}` });
  response.end('{"error":"no such scope"}');
});
await once(server.listen(0, '127.0.0.1'), 'listening');
after(() => server.close().closeAllConnections());

/** @returns the reason, and that with the log */
async function fail(apply) {
  const { reason, logs } = await new LocalResource(defineHandler({ apply })).create({});
  assert.match(JSON.stringify(logs), /Create failed/);
  return { reason, shown: JSON.stringify([reason, logs]) };
}

const url = `http://127.0.0.1:${server.address().port}/clients`;
const headers = { authorization: `Bearer ${TOKEN}`, 'x-api-key': TOKEN };
const json = { password: TOKEN };

const CLIENTS = [
  { name: 'axios', hasBody: true, send: () => axios.post(url, json, { headers, proxy: false }) },
  { name: 'axios, as a stream', send: () => axios.post(url, json, { headers, proxy: false, responseType: 'stream' }) },
  { name: 'got', hasBody: true, send: () => got.post(url, { headers, json }) },
  { name: 'ky', send: () => ky.post(url, { headers, json }) },
  { name: 'Octokit', hasBody: true, send: () => octokit(`POST ${url}`, { headers, ...json }) },
];

const RESPONSES = {
  'the response': ({ response }) => response,
  'the response as a cause': ({ response }) => new Error('The service denied it.', { cause: response }),
  'the response in an object': ({ response }) => ({ step: 'register', response }),
  'several responses': ({ response }) => new AggregateError([response], 'The service denied it.'),
};

const OTHERS = {
  'the error': (error) => error,
  'the error as a cause': (cause) => new Error('The service denied it.', { cause }),
  'the error in an object': (error) => ({ step: 'register', error }),
  'a copy of the error': (error) => ({ ...error }),
  'a copy of the response': ({ response }) => ({ ...response }),
  'the error as JSON': (error) => error.toJSON?.(),
  'the request as a cause': ({ request }) => new Error('The service denied it.', { cause: request }),
};

for (const { name, hasBody, send } of CLIENTS) {
  for (const [thrown, convert] of Object.entries({ ...RESPONSES, ...OTHERS })) {
    void test(`${name}: ${thrown} shows neither the request nor headers`, async () => {
      const error = await send().then(assert.fail, (caught) => caught);

      const { reason, shown } = await fail(() => Promise.reject(convert(error)));

      assert.doesNotMatch(shown, new RegExp(TOKEN));
      if (thrown in RESPONSES) assert.match(reason, hasBody ? /:403,.*no such scope/ : /:403,/);
    });
  }

  void test(`${name}: a logged response shows neither the request nor headers`, async () => {
    const { response } = await send().then(assert.fail, (caught) => caught);

    const { shown } = await fail(async ({ log }) => {
      log.info('In a field', { response });
      log.info('As the fields', response);
      throw new Error('The service denied it.');
    });

    assert.match(shown, /In a field.*403/);
    assert.doesNotMatch(shown, new RegExp(TOKEN));
  });
}

/** Each password begins and ends with these, which no URL changes. */
const [START, END] = ['n3Rt8WcJ', 'h6Yp'];
const PIECES = [...' !"#$%&\'()*+,/:;<=>?@[\\]^`{|}~aF0éÿ€😀', '%41', '%c3', '%25', '%2b'];

const readUrl = async (address) => {
  const response = await fetch(address);
  await response.text();
  return response.url;
};
const readError = (address, options) => axios.get(address, { ...options, proxy: false }).catch((error) => error);
const readPath = async (address, options) => (await readError(address, options)).request.path;
const readHeader = async (address, options) => (await readError(address, options)).request.getHeader('authorization');

const listUrls = (password) => [
  readUrl(`${url}?key=${password}`),
  readUrl(`${url}/${password.includes('?') ? encodeURIComponent(password) : password}`),
  readUrl(`${url}?key=${encodeURIComponent(password)}`),
  readUrl(`${url}?${new URLSearchParams({ password })}`),
  readPath(`${url}?key=${password}`),
  readPath(url, { params: { password } }),
  encodeURI(password),
  encodeURIComponent(password),
  Object.assign(new URL(url), { password }).href,
];

const listHeaders = (password) =>
  ['a', 'ab', 'abc'].flatMap((username) => [
    readHeader(url, { auth: { username, password } }),
    readHeader(url.replace('//', `//${username}:${encodeURIComponent(password)}@`)),
    `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`,
    ...(/^[ -ÿ]*$/.test(password) ? [`Basic ${btoa(`${username}:${password}`)}`] : []),
  ]);

void test('a random password is masked in the URLs and Basic headers of axios and fetch', async () => {
  const middles = fc.sample(fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 10 }), { seed: 1, numRuns: 60 });

  for (const [index, middle] of [...middles, "'\\%c3", '#', '€ +'].entries()) {
    // The forms of earlier passwords are still registered, and must not help.
    const password = `${index}${START}${middle}${END}${index}`;
    const [urls, basic] = await Promise.all([listUrls, listHeaders].map((list) => Promise.all(list(password))));
    // With every kind of quote in a string, `inspect` must escape one of them.
    const printed = urls.flatMap((one) => [one, inspect(`\`"${one}`), JSON.stringify(inspect(`\`"${one}`))]);

    const { logs } = await new LocalResource(
      defineHandler({
        apply: ({ mask, log }) => {
          mask(password);
          log.info('Sent', { printed, basic });
        },
      }),
    ).create({});

    const shown = logs.find(({ message }) => message === 'Sent');
    for (const one of shown.printed) assert.doesNotMatch(one, new RegExp(`${START}|${END}`), `${password} in ${one}`);
    // What remains is the user's name, and a character at each end that has only some bits of the password.
    for (const one of shown.basic) assert.match(one, /^Basic \w{3,6}\*\*\*(\w==?)?$/, `${password} in ${one}`);
  }
});

void test('a masked password is not in the statement that Knex quotes', async (context) => {
  const db = await PGlite.create();
  const socket = new PGLiteSocketServer({ db, host: '127.0.0.1', port: 0 });
  await socket.start();
  const postgres = knex({ client: 'pg', connection: `postgres://postgres@${socket.getServerConn()}/postgres` });
  context.after(async () => {
    await postgres.destroy();
    await socket.stop();
    await db.close();
  });

  const dialects = ['pg', 'mysql2', 'sqlite3', 'mssql'].map((client) => knex({ client, useNullAsDefault: true }));
  const punctuation = fc.string({ unit: fc.constantFrom(...'\'"`\\?%$:a'), maxLength: 8 });

  for (const middle of fc.sample(punctuation, { seed: 1, numRuns: 50 })) {
    const password = `${TOKEN}${middle}${TOKEN}`;
    // CREATE USER takes no parameters, so the password must be a literal.
    const statements = dialects.map((dialect) => dialect.raw('create user postgres password ?', [password]).toQuery());

    const { reason, shown } = await fail(async ({ mask, log }) => {
      mask(password);
      log.info('Creating the user', { statements });
      await postgres.raw(statements[0]);
    });

    assert.match(reason, /password E?'\*\*\*' - role "postgres" already exists/);
    assert.doesNotMatch(shown, new RegExp(TOKEN));
  }
});
