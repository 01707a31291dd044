/**
 * Part of `npm run demo`: a website through a stack's life on this machine, while people load it all the
 * time.
 */
import { BUCKET, SIBLING, STACK_NAME, synthesize, type DemoStackProps } from './demo-stack';
import { photograph } from './photograph';
import { DESTROYED, STEPS } from './steps';
import { Visitors } from './visitors';
import { TinyCloudFront } from '../../test/fakes/tiny-cloud-front';
import { TinyS3 } from '../../test/fakes/tiny-s3';
import { playLife } from '../play-life';

async function main(): Promise<boolean> {
  const [s3, cloudFront] = await Promise.all([TinyS3.start(), TinyCloudFront.start()]);
  const visitors = new Visitors(`${s3.endpoint}/${BUCKET}`);
  try {
    return await playLife({
      stackName: STACK_NAME,
      steps: STEPS,
      destroyed: DESTROYED,
      options: {
        // Polls need not wait here.
        pauseScale: 0.01,
        lambda: {
          environment: { AWS_ENDPOINT_URL: s3.endpoint, AWS_ENDPOINT_URL_CLOUDFRONT: cloudFront.endpoint },
        },
        failures: ({ logicalId, phase }) =>
          logicalId === SIBLING && phase === 'forward' ? 'the sibling could not be made' : undefined,
      },
      synthesize: (outdir, props: DemoStackProps) => synthesize(s3, outdir, props),
      compare: async (report, { title, files, says, purged }) => {
        const picture = says && (await photograph(`${s3.endpoint}/${BUCKET}/index.html`, title.replace(/:.*/, '')));
        if (picture) console.log(`   the site: ${picture}`);
        report.check('files in the bucket', filesIn(s3), files);
        report.check('what the page says', await visitors.says(), says);
        if (says !== undefined) {
          report.check(`pages without their script, in ${visitors.visits} visits so far`, visitors.broken, 0);
        }
        report.check(
          "taken out of CloudFront's caches",
          [...new Set(cloudFront.invalidations.splice(0).flat())].sort(),
          purged,
        );
      },
      compareOutputs: () => undefined,
    });
  } finally {
    await visitors.leave();
    await Promise.all([s3.close(), cloudFront.close()]);
  }
}

const filesIn = ({ objects }: TinyS3): readonly string[] =>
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
