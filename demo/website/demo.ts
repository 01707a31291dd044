/** Part of `npm run demo`. Runs the lifecycle of a website locally, while simulated visitors load it continuously. */
import { BUCKET, SIBLING, STACK_NAME, synthesize, type DemoStackProps } from './demo-stack';
import { takeScreenshot } from './screenshot';
import { DESTROYED, STEPS } from './steps';
import { Visitors } from './visitors';
import { FakeCloudFront } from '../../test/support/fakes/cloudfront';
import { FakeS3 } from '../../test/support/fakes/s3';
import { runLifecycle } from '../run-lifecycle';

async function main(): Promise<boolean> {
  const [s3, cloudFront] = await Promise.all([FakeS3.start(), FakeCloudFront.start()]);
  const visitors = new Visitors(`${s3.endpoint}/${BUCKET}`);
  try {
    return await runLifecycle({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: {
        // Shorten the pauses between polls.
        pauseScale: 0.01,
        lambda: {
          environment: { AWS_ENDPOINT_URL: s3.endpoint, AWS_ENDPOINT_URL_CLOUDFRONT: cloudFront.endpoint },
        },
        failures: ({ logicalId, phase }) =>
          logicalId === SIBLING && phase === 'forward' ? 'the sibling could not be created' : undefined,
      },
      synthesize: (outdir, props: DemoStackProps) => synthesize(s3, outdir, props),
      compare: async (report, { title, files, pageTitle, invalidated }) => {
        const picture =
          pageTitle && (await takeScreenshot(`${s3.endpoint}/${BUCKET}/index.html`, title.replace(/:.*/, '')));
        if (picture) console.log(`   screenshot: ${picture}`);
        report.check('files in the bucket', listFiles(s3), files);
        report.check('page title', await visitors.readTitle(), pageTitle);
        if (pageTitle !== undefined) {
          report.check(`pages without their script, in ${visitors.visits} visits so far`, visitors.broken, 0);
        }
        report.check(
          'invalidated in CloudFront',
          [...new Set(cloudFront.invalidations.splice(0).flat())].sort(),
          invalidated,
        );
      },
      compareOutputs: () => undefined,
    });
  } finally {
    await visitors.leave();
    await Promise.all([s3.close(), cloudFront.close()]);
  }
}

const listFiles = ({ objects }: FakeS3): readonly string[] =>
  [...objects.keys()]
    .filter((name) => name.startsWith(`${BUCKET}/`))
    .map((name) => name.slice(BUCKET.length + 1))
    .sort();

main().then(
  (passed) => process.exit(passed ? 0 : 1),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
