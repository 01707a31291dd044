/**
 * Loaded before a Node.js function's code. Blocks the event loop between invocations, because Windows has no signal
 * that stops a process. Otherwise, work that a handler does not await would finish here, but not in Lambda.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
const { subscribe } = require('node:diagnostics_channel');
const { readSync } = require('node:fs');

/** The host writes one byte to this pipe for each event. */
const THAW_FD = 3;

subscribe('http.client.request.start', ({ request }) => {
  if (request.path.endsWith('/runtime/invocation/next')) request.once('finish', waitForThaw);
});

function waitForThaw() {
  try {
    readSync(THAW_FD, Buffer.alloc(1));
  } catch {
    // The launcher of a version manager may not pass on the pipe. The function then runs without being frozen.
  }
}
