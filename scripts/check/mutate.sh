#!/usr/bin/env bash
# Measures the tests of the code that decides what is deleted, which response is sent, what is masked and what is
# granted. Stryker changes one expression at a time, in a copy of the sources, and lists the changes that no test
# notices. The report is coverage/mutation/index.html.
#
#   scripts/check/mutate.sh                                      every file in scripts/mutation/stryker.json
#   scripts/check/mutate.sh --mutate lambda/s3/folder/plan.ts    Stryker receives all arguments
#   SAMPLE=4 scripts/check/mutate.sh                             every fourth mutant. The others count as errors
#
# scripts/mutation/jest.suite.cjs selects the suites. It omits the fuzzers, and the suites that start processes or
# need the promise watch. It gives the tests of the S3 bundle its sources, because the bundle has no mutants.
set -euo pipefail
cd "$(dirname "$0")/../.."
scripts/install.mjs scripts/mutation
# Some suites synthesize a stack, which needs assets/.
npm run --silent bundle

# Holds the copy, and the files of the tests. Jest finds no tests below node_modules, so it cannot be there.
TMPDIR=$(mktemp -d)
trap 'rm -rf "$TMPDIR"' EXIT
export TMPDIR NODE_OPTIONS=--max-semi-space-size=64 NODE_EXTRA_CA_CERTS=
# With a checker, Stryker runs at least two processes, whatever --concurrency is.
[ -z "${SAMPLE:-}" ] || set -- --checkers sample "$@"
scripts/mutation/node_modules/.bin/stryker run scripts/mutation/stryker.json --tempDirName "$TMPDIR/copy" "$@"
