/**
 * Measures how long CloudFormation waits for a handler that does nothing. It uses real child processes, Amazon's
 * runtime client, and an HTTP server instead of S3.
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { deployMinimal } from './minimal-handler';
import { LambdaHost } from '../../local/lambda/lambda-host';
import { bundleHandler } from '../../test/runtimes/faults/bundles';
import type { Deploy } from '../../test/runtimes/faults/run-scenario';
import { SCENARIOS } from '../../test/runtimes/faults/scenarios';
import { startStore, type Store } from '../../test/runtimes/faults/store';
import { aSignedUrl } from '../../test/support/requests';
import { deployCdkProvider, deployCdkEntrypoint } from '../faults/deploy-cdk';
import { putFunction, S3_ORIGIN } from '../faults/deploy-peer';
import type { Figure, Measure } from '../support/figure';
import { median } from '../support/median';

/** Deploys the runtime as the peers are deployed. It responds to an HTTPS URL, so it loads `node:https` as they do. */
const deployRuntime: Deploy = async (stage) => {
  const bundle = join(await bundleHandler(stage.scenario.work, 'runtime'), 'index.js');
  const index = `exports.handler = require(${JSON.stringify(bundle)}).handler;`;
  return { functionArn: await putFunction(stage, { functionName: 'provider', index }), origin: S3_ORIGIN };
};

const SUBJECTS: readonly { readonly name: string; readonly deploy: Deploy }[] = [
  { name: 'this package', deploy: deployRuntime },
  { name: 'a minimal handler without a library', deploy: deployMinimal },
  { name: 'CDK CustomResourceProvider', deploy: deployCdkEntrypoint },
  { name: 'CDK Provider', deploy: deployCdkProvider },
];

/** The number of warm requests after each cold start. */
const WARM_REQUESTS = 5;

export const measureLatency: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  const seen = SUBJECTS.map(({ name }) => ({ name, cold: new Array<number>(), warm: new Array<number>() }));
  for (let run = 0; run < runs; run += 1) {
    for (const [index, { deploy }] of SUBJECTS.entries()) {
      const [cold = Number.NaN, ...warm] = await measureResponseTimes(
        deploy,
        node,
        join(folder, `latency-${run}-${index}`),
      );
      seen[index]?.cold.push(cold);
      seen[index]?.warm.push(...warm);
    }
  }
  const how = 'from an asynchronous invocation until the PUT arrives, with the local Lambda host, on loopback';
  return [
    {
      name: 'event to the response, warm',
      unit: 'ms',
      how,
      rows: seen.map(({ name, warm }) => ({ subject: name, value: median(warm) })),
    },
    {
      name: 'event to the first response, cold start included',
      unit: 'ms',
      how,
      rows: seen.map(({ name, cold }) => ({ subject: name, value: median(cold) })),
    },
  ];
};

/** @returns the milliseconds until each response, starting with the cold start */
async function measureResponseTimes(deploy: Deploy, node: string, folder: string): Promise<number[]> {
  const [scenario] = SCENARIOS;
  if (scenario === undefined) throw new Error('There is no scenario to time.');
  await mkdir(folder);
  const store = await startStore();
  const host = new LambdaHost({ node });
  try {
    const runtime = `nodejs${process.versions.node.split('.')[0]}.x`;
    const { functionArn, origin = `http://127.0.0.1:${store.port}` } = await deploy({
      host,
      folder,
      scenario,
      storePort: store.port,
      runtime,
      timeoutSeconds: 30,
    });
    const times: number[] = [];
    for (let request = 0; request <= WARM_REQUESTS; request += 1) {
      store.expectPuts([200]);
      host.invokeAsync(functionArn, scenario.request(aSignedUrl(origin), ''));
      await host.idle();
      times.push(getResponseTime(store));
    }
    return times;
  } finally {
    await host.close();
    await store.close();
  }
}

function getResponseTime({ puts }: Store): number {
  const [put] = puts;
  if (put === undefined) throw new Error('The timed function sent no response.');
  return put.at;
}
