#!/usr/bin/env bash
# Builds examples/jsii-library against the packed package, as its author would: bundles the handler, compiles with jsii
# and packages for Python. Then installs the wheel and tests it, in the virtual environment that
# `test/package/consumers/run.sh python` created. Last, builds it with the tarball of `npm pack` as a peer dependency.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD
work=$root/dist/jsii-library
python=$root/dist/consumers/python/.venv/bin

[ -x "$python/pytest" ] || { echo 'check-jsii-library: The Python environment is missing. Run: npm run package && test/package/consumers/run.sh python' >&2; exit 1; }
rm -rf "$work"
cp -r examples/jsii-library "$work"
mkdir "$work/node_modules"
cp -r scripts/minimum/node_modules/. "$work/node_modules"
cp -r node_modules/zod "$work/node_modules"
npm pack --ignore-scripts --silent --pack-destination "$work" >/dev/null

# unpack TARBALL: makes it the library's copy of the package.
unpack() {
  rm -rf node_modules/cdk-custom-resource-kit
  tar -xzf "$1" -C node_modules
  mv node_modules/package node_modules/cdk-custom-resource-kit
}

cd "$work"
unpack "$root"/dist/js/*.tgz
export PATH=$root/node_modules/.bin:$root/scripts/tools/node_modules/.bin:$PATH JSII_SILENCE_WARNING_END_OF_LIFE_NODE_VERSION=1
npm run bundle
npm run compile -- --fail-on-warnings
PIP_COMPILE=false npm run package -- --targets python
"$python/pip" install --quiet --disable-pip-version-check --no-compile --no-deps --force-reinstall dist/python/*.whl
"$python/pytest" -q -p no:cacheprovider test

# jsii-pacmak loads each peer, and rejects one whose dependencies are neither bundled nor jsii modules.
unpack cdk-custom-resource-kit-*.tgz
version=$(node -p "require('./package.json').dependencies['cdk-custom-resource-kit']")
npm pkg delete dependencies.cdk-custom-resource-kit 'bundledDependencies[0]'
npm pkg set "peerDependencies.cdk-custom-resource-kit=^$version" "devDependencies.cdk-custom-resource-kit=$version"
npm run compile -- --fail-on-warnings
npm run package -- --targets python --code-only --outdir dist/peer
