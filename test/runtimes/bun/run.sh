#!/usr/bin/env bash
# Runs in-process handlers with the test runners of Node.js and Bun. It needs the build.
set -euo pipefail
cd "$(dirname "$0")"
../../../scripts/install.mjs test/runtimes/bun
# The package "bun" only copies this executable, in an install script.
bun=(node_modules/@oven/bun-*/bin/bun)

export AWS_EC2_METADATA_DISABLED=true DO_NOT_TRACK=1
node --test --test-reporter=dot in-process.test.mjs
"${bun[0]}" test ./in-process.test.mjs >/dev/null
