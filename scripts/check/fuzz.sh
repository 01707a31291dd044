#!/usr/bin/env bash
# Plays every fuzzer with a fresh seed, and with more cases than the gate has time for. Set FUZZ_SEED to repeat a run.
set -euo pipefail
cd "$(dirname "$0")/../.."

export FUZZ_SEED=${FUZZ_SEED:-$(node -p 'crypto.randomInt(2 ** 31)')}
export FUZZ_RUNS=50000 KILL_RUNS=200 MOMENTS=200
export LIFECYCLES=10000 OTHER_LIFECYCLES=5000 SECOND_LIFECYCLES=2000 FOLDER_LIFECYCLES=600
export CALL_LIFECYCLES=4000 PYTHON_LIFECYCLES=10000 NAMED_LIFECYCLES=5000 ADOPTION_LIFECYCLES=2000 RANDOM_APPS=200
export NODE_OPTIONS=--max-semi-space-size=64 CDK_VALIDATION=false
# Each lifecycle writes and deletes small files, which takes a third of its time on a disk.
[ ! -w /dev/shm ] || export TMPDIR=/dev/shm

status=0
# A fuzzer is a test that imports the seed, directly or through a helper. The Python module has its own.
npx jest --ci --testTimeout=3600000 --findRelatedTests test/support/fuzz.ts || status=$?
test/runtimes/python/module/run.sh || status=$?
# That search omits the suite that needs Python.
test/runtimes/python/run.sh named.fuzz adoptions.fuzz || status=$?
[ "$status" -eq 0 ] || echo "To repeat this run: FUZZ_SEED=$FUZZ_SEED npm run fuzz" >&2
exit "$status"
