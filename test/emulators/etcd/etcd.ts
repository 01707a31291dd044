/** The etcd on the `PATH`, with an empty store and ports of its own. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { findFreePort } from '../../support/port';

const START_MS = 60_000;
/** As both ends of a range, a zero byte means every key. */
const EVERY_KEY = { key: 'AA==', range_end: 'AA==' };

const encode = (value: string): string => Buffer.from(value).toString('base64');
const decode = (value = ''): string => Buffer.from(value, 'base64').toString();

interface Pair {
  readonly key: string;
  readonly value?: string;
  readonly create_revision: string;
}

export class Etcd {
  static async start(): Promise<Etcd> {
    const folder = mkdtempSync(join(tmpdir(), 'etcd-'));
    const url = `http://127.0.0.1:${await findFreePort()}`;
    const peerUrl = `http://127.0.0.1:${await findFreePort()}`;
    const options = [
      `--data-dir=${folder}`,
      `--listen-client-urls=${url}`,
      `--advertise-client-urls=${url}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ];

    // etcd reads options from every variable that begins with ETCD_. Version 3.4 needs this one on Arm.
    const env = { PATH: process.env.PATH, ETCD_UNSUPPORTED_ARCH: 'arm64' };
    const server = spawn('etcd', options, { env, stdio: ['ignore', 'ignore', 'pipe'] });
    await once(server, 'spawn');

    const etcd = new Etcd(url, server, folder);
    await etcd.waitUntilReady();
    return etcd;
  }

  private log = '';
  private readonly closed: Promise<unknown>;

  private constructor(
    readonly url: string,
    private readonly server: ChildProcess,
    private readonly folder: string,
  ) {
    server.stderr?.on('data', (chunk) => (this.log += chunk));
    this.closed = once(server, 'close');
  }

  /** Returns every key with its value. */
  async dump(): Promise<Record<string, string>> {
    const { kvs = [] } = await this.call('range', EVERY_KEY);
    return Object.fromEntries(kvs.map(({ key, value }) => [decode(key), decode(value)]));
  }

  /** Returns every key with the revision that has created it, which shows whether it was deleted in between. */
  async listCreations(): Promise<Record<string, string>> {
    const { kvs = [] } = await this.call('range', EVERY_KEY);
    return Object.fromEntries(kvs.map((pair) => [decode(pair.key), pair.create_revision]));
  }

  async put(key: string, value: string): Promise<void> {
    await this.call('put', { key: encode(key), value: encode(value) });
  }

  async clear(): Promise<void> {
    await this.call('deleterange', EVERY_KEY);
  }

  async stop(): Promise<void> {
    this.server.kill('SIGKILL');
    await this.closed;
    rmSync(this.folder, { recursive: true });
  }

  private async waitUntilReady(): Promise<void> {
    const deadline = Date.now() + START_MS;
    while (this.server.exitCode === null && Date.now() < deadline) {
      if (await this.dump().catch(() => undefined)) return;
      await delay(100);
    }

    await this.stop();
    throw new Error(`etcd did not start:\n${this.log}`);
  }

  private async call(action: string, body: object): Promise<{ kvs?: Pair[] }> {
    const response = await fetch(`${this.url}/v3/kv/${action}`, { method: 'POST', body: JSON.stringify(body) });
    const reply = await response.text();
    if (!response.ok) throw new Error(reply);
    return JSON.parse(reply);
  }
}
