/** Loaded into every Node.js process under Wine. Each patch works around a gap of Wine 8, and none runs on Windows. */
const childProcess = require('node:child_process');
const fs = require('node:fs');
const net = require('node:net');

// Wine rejects this option before a socket connects, so `fetch` and npm fail with "connect UNKNOWN".
net.Socket.prototype.setKeepAlive = function () {
  return this;
};

// Wine has no junctions. A symbolic link still fails, as it does on Windows without Developer Mode.
const { symlinkSync } = fs;
fs.symlinkSync = (target, path, type) => (type === 'junction' ? undefined : symlinkSync(target, path, type));

// For a missing program, cmd.exe exits with 1, but Wine's with 9009: https://github.com/nodejs/node/issues/36855
const { prototype } = childProcess.ChildProcess;
const { emit } = prototype;
prototype.emit = function (event, first, ...others) {
  const isMissing = ['exit', 'close'].includes(event) && first === 9009;
  return emit.call(this, event, isMissing ? 1 : first, ...others);
};

// Functions need these patches too, but do not inherit NODE_OPTIONS.
const { spawn } = childProcess;
childProcess.spawn = (command, args, options) => {
  const isFunction = command === process.execPath && options?.env?.LAMBDA_TASK_ROOT !== undefined;
  return spawn(command, isFunction ? ['--require', __filename, ...args] : args, options);
};
