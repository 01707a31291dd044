/** What the library assumes about Lambda's runtimes. None of the questions needs a database. */
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { PutObjectCommand } from '@aws-sdk/client-s3';
import type { ProbeStack } from './probe';
import { GAPS, type Question } from './question';
import { buildFunction, buildRoleAndLogs } from './templates';
import { LAMBDA_LISTENER } from '../../lambda/runtime/process/lambda-listeners';
import { zipFolder } from '../../local/cloudformation/assembly/zip-folder';
import { RDS_CERTIFICATES } from '../../src/deploy-task/private/database-job';
import { DATABASE_WRAPPER } from '../../src/wire/deploy-task';

/** Those that aws-cdk-lib may choose as a job's default. */
const NODE_VERSIONS = [22, 24, 26];
const NODE_RUNTIMES = NODE_VERSIONS.map((major) => `nodejs${major}.x`);
const PYTHON_RUNTIME = 'python3.13';

/** The trust store of Amazon Linux. */
const SYSTEM_CERTIFICATES = '/etc/pki/tls/certs/ca-bundle.crt';

/** Both return the file at `event.path`, or an empty string. */
const READ_IN_NODE = `const fs = require('node:fs');
exports.handler = async ({ path }) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '');`;
const READ_IN_PYTHON = `import pathlib
def handler(event, context):
    file = pathlib.Path(event["path"])
    return file.read_text("utf-8") if file.exists() else ""`;

/** Loads the SDK as lambda/database/credentials.ts does. */
const LOAD_SDK = `const { createRequire } = require('node:module');
exports.handler = async () => createRequire(__filename)('@aws-sdk/client-secrets-manager').SecretsManagerClient.name;`;

/** Returns the source of each listener for `event.name`, as JSON. */
const LIST_LISTENERS = 'exports.handler = async ({ name }) => JSON.stringify(process.listeners(name).map(String));';

/** Returns `loaded`, or the error's code. It writes the module itself, because code in a template is a single file. */
const REQUIRE_ES_MODULE = `const fs = require('node:fs');
exports.handler = async () => {
  const folder = fs.mkdtempSync(require('node:os').tmpdir() + '/es-module-');
  fs.writeFileSync(folder + '/index.mjs', "export const result = 'loaded';");
  try {
    return require(folder + '/index.mjs').result;
  } catch (error) {
    return error.code ?? String(error);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};`;

const askForListeners = (major: number): Question => ({
  id: `crashListeners${major}`,
  question: `Does nodejs${major}.x listen for uncaught errors?`,
  readings: { none: 'no', recognized: 'yes, and the runtime suspends that', unknown: 'yes, in another way' },
  refutedBy: ['unknown'],
  emulatorLacks: GAPS.runtimes,
  ask: async (stack) => {
    const invoke = await deployFunction(stack, { Runtime: `nodejs${major}.x`, Code: { ZipFile: LIST_LISTENERS } });

    let reading = 'none';
    for (const name of ['uncaughtException', 'unhandledRejection']) {
      const sources: string[] = JSON.parse(await invoke({ name }));
      const isKnown = sources.length <= 1 && sources.every((source) => LAMBDA_LISTENER.test(source));
      if (!isKnown) return { did: `has for ${name}: ${JSON.stringify(sources)}`, reading: 'unknown' };
      if (sources.length > 0) reading = 'recognized';
    }
    return { did: reading === 'none' ? 'has no listeners' : 'has the known listeners', reading };
  },
});

export const RUNTIME_QUESTIONS: readonly Question[] = [
  ...NODE_VERSIONS.map(askForListeners),
  {
    id: 'requireEsModules',
    question: `Can require load an ES module on ${NODE_RUNTIMES.join(', ')}?`,
    readings: { disabled: 'no', enabled: 'yes, on at least one of them' },
    // No bundle relies on it. Where it is enabled, synthesis only rejects a provider that would have worked.
    refutedBy: [],
    emulatorLacks: GAPS.runtimes,
    ask: async (stack) => {
      const enabled: string[] = [];
      for (const Runtime of NODE_RUNTIMES) {
        const invoke = await deployFunction(stack, { Runtime, Code: { ZipFile: REQUIRE_ES_MODULE } });
        const result = await invoke({});
        if (result === 'loaded') enabled.push(Runtime);
        else if (result !== 'ERR_REQUIRE_ESM') return { did: `on ${Runtime}: ${result}` };
      }

      if (enabled.length === 0) return { did: 'rejected it on each', reading: 'disabled' };
      return { did: `loaded it on ${enabled.join(', ')}`, reading: 'enabled' };
    },
  },
  {
    id: 'nodeCertificates',
    question: `Does ${RDS_CERTIFICATES} have the root certificate of RDS on ${NODE_RUNTIMES.join(', ')}?`,
    readings: { present: 'yes', missing: 'no' },
    refutedBy: ['missing'],
    emulatorLacks: GAPS.runtimes,
    ask: async (stack) => {
      for (const Runtime of NODE_RUNTIMES) {
        const invoke = await deployFunction(stack, { Runtime, Code: { ZipFile: READ_IN_NODE } });
        if (!hasRdsRoot(await invoke({ path: RDS_CERTIFICATES }), await stack.account.region())) {
          return { did: `lacks it on ${Runtime}`, reading: 'missing' };
        }
      }
      return { did: 'has it', reading: 'present' };
    },
  },
  {
    id: 'pythonCertificates',
    question: `Which file has the root certificate of RDS on ${PYTHON_RUNTIME}?`,
    readings: { runtime: RDS_CERTIFICATES, system: SYSTEM_CERTIFICATES, none: 'neither of the usual ones' },
    // A Python job does not verify the server.
    refutedBy: [],
    emulatorLacks: GAPS.runtimes,
    ask: async (stack) => {
      const invoke = await deployFunction(stack, { Runtime: PYTHON_RUNTIME, Code: { ZipFile: READ_IN_PYTHON } });
      for (const [reading, file] of Object.entries({ runtime: RDS_CERTIFICATES, system: SYSTEM_CERTIFICATES })) {
        if (hasRdsRoot(await invoke({ path: file }), await stack.account.region())) {
          return { did: `has it in ${file}`, reading };
        }
      }
      return { did: 'has it in neither file', reading: 'none' };
    },
  },
  {
    id: 'wrapperSdk',
    question: `Does a Lambda handler in a .cjs file find Lambda's AWS SDK on ${NODE_RUNTIMES.join(', ')}?`,
    readings: { found: 'yes', missing: 'no' },
    refutedBy: ['missing'],
    emulatorLacks: GAPS.runtimes,
    ask: async (stack, workspace) => {
      // Code in a template always becomes index.js.
      const folder = mkdtempSync(path.join(workspace, 'wrapper-'));
      writeFileSync(path.join(folder, `${DATABASE_WRAPPER}.cjs`), LOAD_SDK);
      const Code = { S3Bucket: stack.run, S3Key: 'wrapper.zip' };
      await stack.account.s3.send(
        new PutObjectCommand({ Bucket: stack.run, Key: Code.S3Key, Body: zipFolder(folder) }),
      );
      for (const Runtime of NODE_RUNTIMES) {
        const invoke = await deployFunction(stack, { Runtime, Handler: `${DATABASE_WRAPPER}.handler`, Code });
        try {
          await invoke({});
        } catch (error) {
          if (!String(error).includes('Cannot find module')) throw error;
          return { did: `on ${Runtime}: ${error}`, reading: 'missing' };
        }
      }
      return { did: 'loaded it', reading: 'found' };
    },
  },
];

/** @returns a function that invokes it, and resolves to the string that it returns */
async function deployFunction(stack: ProbeStack, properties: object): Promise<(event: object) => Promise<string>> {
  const { FunctionName } = await stack.deployTemplate({
    Resources: { ...buildRoleAndLogs(), Function: buildFunction(properties) },
    Outputs: { FunctionName: { Value: { Ref: 'Function' } } },
  });
  return async (event) => {
    const command = new InvokeCommand({ FunctionName, Payload: JSON.stringify(event) });
    const { FunctionError, Payload = new Uint8Array() } = await new LambdaClient({ maxAttempts: 10 }).send(command);
    const result = JSON.parse(Buffer.from(Payload).toString());
    if (FunctionError !== undefined) throw new Error(result.errorMessage);
    return String(result);
  };
}

/** Looks for the root of `rds-ca-rsa2048-g1`, which signs the certificate of a new database by default. */
function hasRdsRoot(bundle: string, region: string): boolean {
  const certificates = bundle.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return certificates.some((pem) =>
    new X509Certificate(pem).subject.includes(`Amazon RDS ${region} Root CA RSA2048 G1`),
  );
}
