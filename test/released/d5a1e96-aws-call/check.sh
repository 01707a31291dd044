#!/usr/bin/env bash
# A stack with `AwsCall`s of d5a1e96 upgrades without any call that changes something. ../run.sh runs this.
set -euo pipefail
cd "$(dirname "$0")"
# The schema check of aws-cdk-lib takes seconds for each synth.
export CDK_VALIDATION=false
LAST=two CDK_OUTDIR=same node --import tsx app.ts
LAST=two MINUTES=30 CDK_OUTDIR=shorter node --import tsx app.ts
LAST=two MINUTES=30 SUFFIX=2 CDK_OUTDIR=renamed node --import tsx app.ts
node --import tsx play.ts
