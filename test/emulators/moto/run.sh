#!/usr/bin/env bash
# Runs the tests in this folder against moto, which it installs in a virtual environment. Arguments go to Jest.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
venv=$here/.venv

if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))'; then
  echo 'test/emulators/moto: Python 3.10 or newer is required.' >&2
  exit 1
fi
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/python" -m pip install --quiet --disable-pip-version-check --no-compile --requirement "$here/requirements.txt"

# Keep local AWS configuration and proxies from changing where a test sends its calls.
while read -r name; do unset "$name"; done < <(compgen -e | grep '^AWS_' || true)
export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null AWS_EC2_METADATA_DISABLED=true
export AWS_REGION=us-east-1 AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test NO_PROXY=127.0.0.1 no_proxy=127.0.0.1

cd "$here/../../.."
TEST_PYTHON=$venv/bin/python npx jest --ci --runInBand --config "$here/jest.suite.cjs" "$@"
