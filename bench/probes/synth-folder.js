// Measures the CPU time of a stack that uploads `site`, which `figures/bucket-folder.ts` has written to `project`.
const { join } = require('node:path');
const { printCpuTime } = require('./cpu-time');

const [kind, project] = process.argv.slice(2);

const kinds = {
  ours(stack, bucket, path) {
    const { BucketFolder } = require('../../lib');
    new BucketFolder(stack, 'Site', { bucket, path });
  },
  deployment(stack, destinationBucket, path) {
    const { BucketDeployment, Source } = require('aws-cdk-lib/aws-s3-deployment');
    new BucketDeployment(stack, 'Site', { destinationBucket, sources: [Source.asset(path)] });
  },
};

function synthesize() {
  // aws-cdk-lib keeps the hashes of files in the home directory.
  process.env.HOME = join(project, `home-${kind}`);

  const { App, Stack } = require('aws-cdk-lib');
  const { Bucket } = require('aws-cdk-lib/aws-s3');
  const context = require('aws-cdk-lib/recommended-feature-flags.json');
  const app = new App({ context, outdir: join(project, `cdk.out-${kind}`) });
  const stack = new Stack(app, 'Stack');
  kinds[kind](stack, new Bucket(stack, 'Bucket'), join(project, 'site'));
  app.synth();
}

printCpuTime(synthesize, project);
