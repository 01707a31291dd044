/** Deploys the frameworks of aws-cdk-lib for a scenario, with the same files that their constructs deploy. */
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createAdapterModule, putFunction, S3_ORIGIN } from './deploy-peer';
import { startInvokeApi } from './invoke-api';
import type { Deploy } from '../../test/runtimes/faults/run-scenario';

const CDK = dirname(require.resolve('aws-cdk-lib/package.json'));
const ENTRYPOINT = join(CDK, 'custom-resource-handlers', 'dist', 'core', 'nodejs-entrypoint-handler', 'index.js');
const FRAMEWORK = join(CDK, 'custom-resources', 'lib', 'provider-framework', 'runtime');

/**
 * How much longer the framework may run than the handler, whose timeout it must observe. aws-cdk-lib allows it 15
 * minutes, which no scenario needs.
 */
const FRAMEWORK_EXTRA_SECONDS = 60;

/** Deploys `CustomResourceProvider`, whose entry point loads the handler's module on the first request. */
export const deployCdkEntrypoint: Deploy = async (stage) => {
  const functionName = 'cdk-entrypoint';
  const folder = join(stage.folder, functionName);
  await mkdir(folder, { recursive: true });
  await cp(ENTRYPOINT, join(folder, '__entrypoint__.js'));
  await writeFile(join(folder, 'index.js'), await createAdapterModule('cdk-on-event', functionName));
  const functionArn = await putFunction(stage, {
    functionName,
    index: 'exports.handler = require("./__entrypoint__.js").handler;',
  });
  return { functionArn, origin: S3_ORIGIN };
};

/** Deploys `Provider`, whose framework function invokes the handler's function with the AWS SDK. */
export const deployCdkProvider: Deploy = async (stage) => {
  const functionName = 'cdk-provider';
  const folder = join(stage.folder, functionName);
  const onEvent = await putFunction(stage, {
    functionName: 'on-event',
    index: await createAdapterModule('cdk-on-event', functionName),
  });
  await cp(FRAMEWORK, join(folder, 'runtime'), { recursive: true });
  const api = await startInvokeApi(stage.host);
  const functionArn = await putFunction(stage, {
    functionName,
    index: 'exports.handler = require("./runtime/framework.js").onEvent;',
    timeoutSeconds: stage.timeoutSeconds + FRAMEWORK_EXTRA_SECONDS,
    environment: { USER_ON_EVENT_FUNCTION_ARN: onEvent, AWS_ENDPOINT_URL_LAMBDA: api },
  });
  return { functionArn, origin: S3_ORIGIN };
};
