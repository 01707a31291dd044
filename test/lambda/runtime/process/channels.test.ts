/**
 * Garbage collection between two invocations. Each test needs its own process, because Jest's has used the channels.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildSync } from 'esbuild';

/** Runs `before`, collects garbage, runs `after` immediately, and returns what the script prints. */
function aroundCollection(before: string, after: string): string {
  const contents = `
    import { channel } from 'node:diagnostics_channel';
    import { setTimeout as pause } from 'node:timers/promises';
    import { watchRequests } from './open-requests';
    import { ERRORS, publishError } from '../../shared/publish-error';
    ${before};
    await pause(1);
    gc();
    ${after};`;
  const stdin = { contents, resolveDir: join(__dirname, '../../../../lambda/runtime/process') };
  const { outputFiles } = buildSync({ stdin, bundle: true, platform: 'node', format: 'esm', write: false });
  const options = { input: outputFiles[0]?.text, encoding: 'utf8' } as const;
  return execFileSync(process.execPath, ['--expose-gc', '--input-type=module'], options).trim();
}

test('a request in flight is detected after a garbage collection', () => {
  const printed = aroundCollection(
    'watchRequests().end()',
    `
    const watch = watchRequests();
    await pause(20);
    watch.run(() => channel('undici:request:create').publish({ request: { origin: 'https://api.example.com' } }));
    console.log(watch.end().join())`,
  );

  expect(printed).toBe('api.example.com');
});

test("a test receives a method's error after a garbage collection", () => {
  const printed = aroundCollection(
    'publishError({ error: "first" })',
    `
    channel(ERRORS).subscribe(({ error }) => console.log(error));
    await pause(20);
    publishError({ error: 'second' })`,
  );

  expect(printed).toBe('second');
});
