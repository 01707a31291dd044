/** A registry for npm on loopback. It runs in a thread of its own, because synthesis blocks the test's. */
import { once } from 'events';
import * as fs from 'fs';
import * as path from 'path';
import { Worker } from 'worker_threads';
import { gzipSync } from 'zlib';
import { aFolder } from '../support';

const SERVER = `
  const { parentPort, workerData: folder } = require('worker_threads');
  const server = require('http').createServer(({ url }, response) => {
    const file = require('path').join(folder, encodeURIComponent(decodeURIComponent(url.slice(1))));
    require('fs').readFile(file, (error, body) => response.writeHead(error ? 404 : 200).end(body));
  });
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`;

const BLOCK = 512;

/** Returns the archive of a package. Each file must fit in one block. */
export function pack(manifest: object, files: Readonly<Record<string, string>> = {}): Buffer {
  const entries = Object.entries({ 'package.json': JSON.stringify(manifest), ...files });
  return gzipSync(Buffer.concat([...entries.map(toEntry), Buffer.alloc(2 * BLOCK)]));
}

/** @see https://www.gnu.org/software/tar/manual/html_node/Standard.html */
function toEntry([name, content]: [string, string]): Buffer {
  const archive = Buffer.alloc(2 * BLOCK);
  const size = archive.write(content, BLOCK);
  archive.write(`package/${name}`);
  archive.write('0000644', 100);
  archive.write(size.toString(8).padStart(11, '0'), 124);
  archive.write('        0', 148);
  const checksum = archive.subarray(0, BLOCK).reduce((sum, byte) => sum + byte, 0);
  archive.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148);
  return archive;
}

export async function startRegistry() {
  const folder = aFolder({});
  const worker = new Worker(SERVER, { eval: true, workerData: folder });
  const url = `http://127.0.0.1:${await once(worker, 'message')}/`;
  const serve = (name: string, body: string | Buffer): void =>
    fs.writeFileSync(path.join(folder, encodeURIComponent(name)), body);
  return {
    url,
    cache: aFolder({}),
    stop: async () => worker.terminate(),
    /** Makes this the only version of its package. */
    publish(manifest: { name: string; version: string; [field: string]: unknown }): void {
      const { name, version } = manifest;
      const archive = `${name}-${version}.tgz`;
      serve(archive, pack(manifest));
      serve(name, JSON.stringify({ name, versions: { [version]: { ...manifest, dist: { tarball: url + archive } } } }));
    },
  };
}
