/**
 * Part of `npm run demo`. Runs the lifecycle of a site's configuration file locally, and reads the file over HTTP after
 * each step.
 */
import { BUCKET, SIBLING, STACK_NAME, synthesize } from './demo-stack';
import { DESTROYED, STEPS, TAKEN, THEIRS } from './steps';
import { toRecord } from '../../lambda/shared/values';
import { FakeS3 } from '../../test/support/fakes/s3';
import type { Report } from '../report';
import { runLifecycle } from '../run-lifecycle';

async function main(): Promise<boolean> {
  const s3 = await FakeS3.start();
  s3.objects.set(`${BUCKET}/${TAKEN}`, { text: 'User-agent: *', headers: {} });
  try {
    return await runLifecycle({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: {
        lambda: { environment: { AWS_ENDPOINT_URL: s3.endpoint } },
        failures: ({ logicalId }) => (logicalId === SIBLING ? 'the sibling could not be created' : undefined),
      },
      synthesize,
      compare: (report, { titles }) => report.check('objects', readTitles(s3), titles),
      compareOutputs: async (report, { ConfigUrl }, { props }) =>
        checkConfig(report, ConfigUrl ?? '', props.timeoutSeconds),
    });
  } finally {
    await s3.close();
  }
}

/** Fetches the configuration as a browser would, and checks its headers, its fields and the type of its number. */
async function checkConfig(report: Report, url: string, timeoutSeconds: number): Promise<void> {
  const response = await fetch(url);
  const config = toRecord(await response.json());
  report.check(
    'content type and caching',
    [response.headers.get('content-type'), response.headers.get('cache-control')],
    ['application/json', 'no-cache'],
  );
  report.check('fields', Object.keys(config), ['title', 'region', 'api', 'auth']);
  report.check('API timeout', toRecord(config.api).timeoutSeconds, timeoutSeconds);
}

function readTitles({ objects }: FakeS3): Record<string, unknown> {
  return Object.fromEntries(
    [...objects].map(([name, { text }]) => [
      name.slice(BUCKET.length + 1),
      text.startsWith('{') ? toRecord(JSON.parse(text)).title : THEIRS,
    ]),
  );
}

main().then(
  (passed) => process.exit(passed ? 0 : 1),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
