/** Node.js itself handles proxies, so the PUT runs in a process of each version that Lambda offers. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { buildSync } from 'esbuild';
import { NODE_MAJORS, nodeExecutable } from './node-versions';
import { listen, startResponseServer, type ResponseServer } from '../../support/fakes/response-server';
import { aSignedUrl, SIGNATURE } from '../../support/requests';

/** The first run installs the versions, each from an archive of 50 MB. */
const INSTALL_MS = 300_000;

let server: ResponseServer;
let proxy: Server;
let origin: string;
let folder: string;
let connects: { path?: string; authorization?: string; firstByte?: number }[] = [];
let status = 200;
beforeAll(async () => {
  NODE_MAJORS.forEach(nodeExecutable);
  server = await startResponseServer();
  proxy = createServer().on('connect', (request, client) => {
    const connect: (typeof connects)[number] = {
      path: request.url,
      authorization: request.headers['proxy-authorization'],
    };
    connects.push(connect);
    if (status !== 200) return void client.end(`HTTP/1.1 ${status} No\r\n\r\n`);
    client.write('HTTP/1.1 200 Connection Established\r\n\r\n');
    client.once('data', (data) => {
      connect.firstByte = data[0];
      client.destroy();
    });
  });
  origin = `127.0.0.1:${await listen(proxy)}`;
  folder = mkdtempSync(path.join(tmpdir(), 'proxy-'));
  buildSync({
    entryPoints: [path.join(__dirname, '../../../lambda/shared/protocol/put.ts')],
    bundle: true,
    platform: 'node',
    target: 'node20',
    outfile: path.join(folder, 'put.js'),
  });
}, INSTALL_MS);
afterAll(async () => {
  rmSync(folder, { recursive: true });
  proxy.close();
  await server.close();
});
beforeEach(() => {
  server.clear();
  connects = [];
  status = 200;
});

/** Keeps a PUT that bypasses the proxy on this machine. IP addresses need no lookup, so loopback still works. */
const WITHOUT_DNS = "require('node:dns').lookup = (host, options, done) => done(new Error('no DNS for ' + host));";

/** @returns the status of the PUT, or its error */
async function putInChildProcess(node: string, url: string, env: Readonly<Record<string, string>>): Promise<string> {
  writeFileSync(
    path.join(folder, 'host.js'),
    `${WITHOUT_DNS} require('./put.js').put(${JSON.stringify(url)}, { body: '{}', timeoutMs: 5000 }).then(console.log, (error) => console.log(error.message));`,
  );
  const child = spawn(node, ['host.js'], { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await new Promise((resolve) => child.on('close', resolve));
  return output.trim();
}
const HOST = 'bucket.s3.example.invalid';
const S3 = aSignedUrl(`https://${HOST}`);
const CONNECT = { path: `${HOST}:443`, authorization: undefined, firstByte: 0x16 }; // a TLS handshake

describe.each(NODE_MAJORS)('Node.js %d', (major) => {
  const put = async (url: string, env: Readonly<Record<string, string>>) =>
    putInChildProcess(nodeExecutable(major), url, env);

  test.each(['HTTPS_PROXY', 'https_proxy'])(
    '%s: CONNECT opens a tunnel to the host of the URL, which then carries TLS',
    async (name) => {
      await put(S3, { [name]: `http://${origin}` });

      expect(connects).toEqual([CONNECT]);
    },
  );

  test('the proxy receives its credentials', async () => {
    await put(S3, { HTTPS_PROXY: `http://user:p%40ss@${origin}` });

    expect(connects).toEqual([{ ...CONNECT, authorization: `Basic ${Buffer.from('user:p@ss').toString('base64')}` }]);
  });

  test.each([HOST, '.example.invalid', '*.example.invalid', '*'])('NO_PROXY=%s bypasses the proxy', async (list) => {
    const error = await put(S3, { HTTPS_PROXY: `http://${origin}`, NO_PROXY: list });

    expect(error).toContain(`no DNS for ${HOST}`);
    expect(connects).toEqual([]);
  });

  test('HTTP_PROXY is for http URLs only', async () => {
    const error = await put(S3, { HTTP_PROXY: `http://${origin}` });

    expect(error).toContain(`no DNS for ${HOST}`);
    expect(connects).toEqual([]);
  });

  test('without a proxy the response goes directly to the host', async () => {
    expect(await put(server.url, {})).toBe('200');
    expect(server.puts).toHaveLength(1);
  });

  test('if the proxy rejects the tunnel, the error includes its status and no secret', async () => {
    status = 407;

    const error = await put(S3, { HTTPS_PROXY: `http://${origin}` });

    expect(error).toMatch(/407/);
    expect(error).not.toContain(SIGNATURE);
  });
});
