#!/usr/bin/env bash
# Checks that the examples of the last release compile with the package that `npm run package` built, and that both
# packages give them the same templates. With the changelog's steps, which upgrade-steps.diff applies, they may get no
# error of synthesis, and nor may today's examples. The working folder is dist/released-programs.
set -euo pipefail

# 0.13.0. RELEASING.md has the step that changes it.
readonly LAST_RELEASE=c3ddaf9797dd1b3384009dffcf98209b30f37324

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../.." && pwd)
release=$root/dist/releases/$LAST_RELEASE
work=$root/dist/released-programs
export JSII_SILENCE_WARNING_END_OF_LIFE_NODE_VERSION=20 CDK_VALIDATION=false

# install SIDE PACKAGES EXAMPLES: creates a project. All sides have the same versions of all other packages.
install() {
  mkdir -p "$work/$1/node_modules"
  cd "$work/$1"
  cp -r "$3" "$here/../tsconfig.json" .
  rm -rf examples/feature-flag-go # test/package/consumers compiles it.
  cp "$here/library-app.ts.txt" examples/jsii-library/app.ts
  echo '{ "private": true }' >package.json
  ln -s "$root"/node_modules/* node_modules
  tar -xzf "$2"/js/*.tgz -C node_modules
  mv node_modules/package node_modules/cdk-custom-resource-kit
  "$work/.venv/bin/pip" install "${pip[@]}" --no-deps --target wheels "$2"/python/*.whl
  (cd examples/jsii-library && PATH=$root/node_modules/.bin:$PATH npm run --silent bundle -- --log-level=error)
}

# synth SIDE: writes each example's assembly into its cdk.out.
synth() {
  local folder
  for folder in "$work/$1"/examples/*/; do
    cd "$folder"
    if [ -f app.py ]; then
      CDK_OUTDIR=cdk.out PYTHONPATH=$work/$1/wheels "$work/.venv/bin/python" app.py
    else
      CDK_OUTDIR=cdk.out node --require tsx/cjs app.ts
    fi
  done
}

"$here/build-release.sh" "$LAST_RELEASE" "$release"

rm -rf "$work"
pip=(--quiet --disable-pip-version-check --no-compile)
python3 -m venv "$work/.venv"
"$work/.venv/bin/pip" install "${pip[@]}" --requirement "$here/../python-app/requirements.txt"
install before "$release" "$release/examples"
install after "$root/dist" "$release/examples"
install today "$root/dist" "$root/examples"
patch --directory "$work/after" --strip 1 --input "$here/upgrade-steps.diff"

node "$root/node_modules/typescript/bin/tsc" --project "$work/after"
synth before
synth after
synth today

cd "$root"
node --require tsx/cjs "$here/check-errors.ts" "$work"/{after,today}/examples/*/cdk.out
node --require tsx/cjs "$here/compare.ts" "$work/before/examples" "$work/after/examples"
