#!/usr/bin/env bash
# Runs the tests in this folder against the emulator: ministack, in its own virtual environment, on a free port of
# 127.0.0.1. Arguments are passed to Jest. The script stops every process that it starts, and exits with Jest's status.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../.." && pwd)
venv=$here/.venv

fail() {
  echo "test/emulators/ministack: $1" >&2
  exit 1
}
[ -f "$root/lib/index.js" ] && [ -f "$root/assets/runtime/index.js" ] && [ -f "$root/assets/responder/index.js" ] ||
  fail 'lib/ and assets/ are not built. Run: npm run build:all'
python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))' || fail "Python 3.10 or newer is required, but python3 is $(python3 --version 2>&1)."

"$root/scripts/install.mjs" test/emulators/ministack/cdk
"$root/scripts/install.mjs" test/emulators/ministack/sdk-v2
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/python" -m pip install --quiet --disable-pip-version-check --no-compile --requirement "$here/requirements.txt"

workspace=$(mktemp -d)
tests=

# stop_group PID: stops a process and its children, first with SIGTERM and then with SIGKILL.
stop_group() {
  kill -TERM -- "-$1" 2>/dev/null || return 0
  for _ in $(seq 30); do
    kill -0 -- "-$1" 2>/dev/null || return 0
    sleep 0.1
  done
  kill -KILL -- "-$1" 2>/dev/null || true
}
stop() {
  [ -z "$tests" ] || stop_group "$tests"
  rm -rf "$workspace"
}
trap stop EXIT
trap 'exit 130' INT TERM

# Keep local AWS configuration, caches and proxies from changing where a test deploys.
while read -r name; do unset "$name"; done < <(compgen -e | grep '^AWS_' || true)
export AWS_REGION=us-east-1 AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test
export AWS_CONFIG_FILE=$workspace/config AWS_SHARED_CREDENTIALS_FILE=$workspace/credentials AWS_EC2_METADATA_DISABLED=true
export CDK_HOME=$workspace/cdk CDK_DISABLE_CLI_TELEMETRY=true
export NO_PROXY=127.0.0.1,localhost no_proxy=127.0.0.1,localhost
export TMPDIR=$workspace

# Give the job its own process group, so that it can be stopped with its children: the emulator, its functions and Jest.
set -m
cd "$root"
with_emulator=(node --import tsx "$here/support/with-emulator.ts")

# The embedded database uses dynamic imports. The flag is an argument because functions would inherit NODE_OPTIONS.
"${with_emulator[@]}" node --experimental-vm-modules --no-warnings node_modules/jest/bin/jest.js --ci --runInBand --config "$here/jest.suite.cjs" "$@" </dev/null &
tests=$!
wait "$tests"
