#!/usr/bin/env bash
# Runs the commands of docs/test/observe-commands.md. It installs moto and the AWS CLI in a virtual environment. Arguments go to Jest.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
venv=$here/.venv

if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))'; then
  echo 'test/docs/observe: Python 3.10 or newer is required.' >&2
  exit 1
fi
for tool in jq psql; do
  command -v "$tool" >/dev/null || { echo "test/docs/observe: $tool is required. Run: apt-get install jq postgresql-client" >&2; exit 1; }
done
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/python" -m pip install --quiet --disable-pip-version-check --requirement "$here/requirements.txt"

# Keep local AWS configuration and proxies from changing where a test sends its calls.
while read -r name; do unset "$name"; done < <(compgen -e | grep '^AWS_' || true)
export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null AWS_EC2_METADATA_DISABLED=true
unset VIRTUAL_ENV
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1

cd "$here/../../.."
PATH=$venv/bin:$PATH TEST_PYTHON=$venv/bin/python npx jest --ci --runInBand --config "$here/jest.suite.cjs" "$@"
