#!/usr/bin/env bash
# Runs the construct tests, and loads every entry point of the packed package, with the oldest supported aws-cdk-lib and
# constructs. All other tests use the newest versions. Arguments go to Jest.
set -euo pipefail
cd "$(dirname "$0")/../.."

[ -f scripts/minimum/node_modules/.installed ] || { echo 'test-minimum: The package is not compiled. Run: npm run build:all' >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

npm pack --ignore-scripts --silent --pack-destination "$work" >/dev/null
mkdir -p "$work/node_modules"
tar -xzf "$work"/*.tgz -C "$work/node_modules"
mv "$work/node_modules/package" "$work/node_modules/cdk-custom-resource-kit"
cp -r scripts/minimum/node_modules/. "$work/node_modules"
cp scripts/minimum/consumer.cjs "$work"
(cd "$work" && node consumer.cjs)

npx jest --ci --config scripts/minimum/jest.suite.cjs "$@"
