/**
 * Stryker runs this in its copy, which lacks the S3 bundle because that has no mutants. The S3 constructs need the file
 * to synthesize, but a test that runs it must fail.
 */
import { mkdirSync, writeFileSync } from 'node:fs';

mkdirSync('assets/s3');
writeFileSync(
  'assets/s3/index.js',
  "throw new Error('This bundle has no mutants. Load lambda/s3/index.ts instead.');\n",
);
