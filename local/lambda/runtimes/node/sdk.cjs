/**
 * Loaded before a function's code. Provides the AWS SDK and the modules below `/opt`, as Lambda's Node.js runtimes do.
 *
 * If the function's code does not include the SDK, it is resolved from the project, which is the working directory of
 * the command or test, or else from the packages that code-copies.ts has linked. A handler file of `check` needs that,
 * because it is loaded from outside the copy.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html (runtime-included SDK versions)
 */
const childProcess = require('node:child_process');
const { existsSync } = require('node:fs');
const Module = require('node:module');
const { join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { throwMissing } = require('./sdk/missing.cjs');

const { LAMBDA_TASK_ROOT = '', _HANDLER = '', CUSTOM_RESOURCE_KIT_OPT: OPT } = process.env;
const projectFile = join(process.env.CUSTOM_RESOURCE_KIT_PROJECT, 'index.js');
const codeFile = join(LAMBDA_TASK_ROOT, 'index.js');
const { _resolveFilename: resolve } = Module;

/** Later runtimes have version 3 instead. code-copies.ts links the project's package for these. */
const HAS_SDK_V2 = /nodejs1[0-6]\.x$/.test(process.env.AWS_EXECUTION_ENV);

/** The front of a relay gets a client that can call only the simulator, whatever SDK and settings the project has. */
const IS_FRONT = process.env.CUSTOM_RESOURCE_KIT_RELAYED !== undefined;

Module._resolveFilename = function (name, ...others) {
  if (IS_FRONT && name === '@aws-sdk/client-lambda') return join(__dirname, 'sdk', 'client-lambda.cjs');
  try {
    return resolve.call(this, name, ...others);
  } catch (error) {
    const inLayer = OPT && name.startsWith('/opt/') && resolveFrom(codeFile, OPT + name.slice('/opt'.length));
    if (inLayer) return inLayer;
    if (HAS_SDK_V2 && name.split('/')[0] === 'aws-sdk' && !resolveInstalled('aws-sdk')) throwMissing('aws-sdk');
    const [, client] = /^@aws-sdk\/([\w-]+)$/.exec(name) ?? [];
    if (client === undefined) throw error;
    // The stand-ins for this library's S3 constructs are too small for any other function.
    const isS3Construct = /^index\.bucket(?:Folder|Object|Emptier)$/.test(process.env._HANDLER);
    const standIn = join(__dirname, 'sdk', isS3Construct ? 's3-constructs' : '', `${client}.cjs`);
    return resolveInstalled(name) ?? (existsSync(standIn) ? standIn : throwMissing(name));
  }
};

function resolveInstalled(name) {
  return resolveFrom(projectFile, name) ?? resolveFrom(codeFile, name);
}

function resolveFrom(file, name) {
  try {
    return resolve.call(Module, name, { id: '', paths: Module.createRequire(file).resolve.paths(name) });
  } catch {
    return undefined;
  }
}

/** `AwsCustomResource` tries to install the latest SDK, and uses the existing one if that fails. */
const { execSync } = childProcess;
childProcess.execSync = function (command, ...others) {
  if (/npm install .*(@aws-sdk[/]|aws-sdk@)/.test(command))
    throw new Error('Local functions cannot install the AWS SDK. They use the SDK in your project.');
  return execSync.call(this, command, ...others);
};

// The wrapper of a job with a database loads the author's handler.
const handler = process.env.CUSTOM_RESOURCE_KIT_HANDLER ?? _HANDLER;
// ES modules need separate hooks. `register` starts a thread, which is slow, so only `.mjs` handlers get them.
if (existsSync(join(LAMBDA_TASK_ROOT, handler.replace(/\.[^.]*$/, '.mjs')))) {
  const hooks = join(__dirname, 'import-hooks.cjs');
  // Node.js 26 logs a deprecation for `register`.
  if (Number.parseInt(process.versions.node, 10) >= 26) Module.registerHooks(require(hooks));
  else Module.register(pathToFileURL(hooks));
}
