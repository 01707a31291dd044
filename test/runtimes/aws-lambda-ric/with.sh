#!/usr/bin/env bash
# Runs a command with Amazon's runtime client instead of this package's bootstrap:
# `test/runtimes/aws-lambda-ric/with.sh npm run test:faults`.
# The client is compiled once, which needs cmake, make, g++ and xz.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

"$here/../../../scripts/install.mjs" test/runtimes/aws-lambda-ric
[ -f "$here/node_modules/aws-lambda-ric/rapid-client.node" ] || npm rebuild --prefix "$here" aws-lambda-ric

# Node.js falls back to NODE_PATH to resolve packages, and so does the local Lambda host.
export NODE_PATH=$here/node_modules
exec "$@"
