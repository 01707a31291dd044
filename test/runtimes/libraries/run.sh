#!/usr/bin/env bash
# Searches reasons and logs for the secrets in the errors of real libraries. It needs the build.
set -euo pipefail
cd "$(dirname "$0")"
../../../scripts/install.mjs test/runtimes/libraries

node --test --test-reporter=dot secrets.test.mjs
