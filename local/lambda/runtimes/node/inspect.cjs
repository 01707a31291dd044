/**
 * Loaded before the code of a function that `--inspect` applies to. Waits until a debugger has attached.
 *
 * Node.js has a flag for this, but processes that the function forks would inherit it, and compete for the port.
 *
 * @see https://nodejs.org/api/inspector.html#inspectoropenport-host-wait
 */
const inspector = require('node:inspector');

const { CUSTOM_RESOURCE_KIT_INSPECT: port } = process.env;
delete process.env.CUSTOM_RESOURCE_KIT_INSPECT;

if (port !== undefined) {
  // Otherwise, a process that exits would stay until the debugger detaches.
  process.on('exit', () => inspector.close());
  inspector.open(Number(port), '127.0.0.1', true);
}
