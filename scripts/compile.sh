#!/usr/bin/env bash
# Compiles src/ with jsii against the oldest supported aws-cdk-lib and constructs. That way, an API of a newer version
# fails to compile, and no language's package requires a newer version. jsii reads the versions from package.json and
# node_modules, which have the newest ones, so it runs in a staging folder.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
stage=$root/node_modules/.cache/jsii

# Skip the compilation if nothing has changed, as when `npm run demo` follows `npm test`. The staged package.json is as
# old as the staged sources, and .jsii is written only after a successful compilation.
sources=(src README.md LICENSE .npmignore tsconfig.json package.json scripts/compile.sh scripts/minimum/package-lock.json)
if [ -d lib ] && [ -f "$stage/package.json" ] && [ .jsii -nt "$stage/package.json" ] && [ -z "$(find "${sources[@]}" -newer "$stage/package.json")" ]; then
  echo 'src/ has not changed since it was compiled'
  exit
fi

scripts/install.sh scripts/minimum

rm -rf "$stage"
mkdir -p "$stage"
cp -r src README.md LICENSE .npmignore tsconfig.json "$stage"
ln -s "$root/scripts/minimum/node_modules" "$stage/node_modules"
node - "$stage/package.json" <<'JS'
const { readFileSync, writeFileSync } = require('node:fs');
const project = JSON.parse(readFileSync('package.json', 'utf8'));
const { dependencies } = JSON.parse(readFileSync('scripts/minimum/package.json', 'utf8'));
for (const [name, version] of Object.entries(dependencies)) {
  if (project.peerDependencies[name] !== `^${version}`) {
    throw new Error(`scripts/minimum/package.json: ${name} must be the lowest version in ${project.peerDependencies[name]}, but it is ${version}.`);
  }
}
writeFileSync(process.argv[2], JSON.stringify({ ...project, devDependencies: { ...project.devDependencies, ...dependencies } }, undefined, 2));
JS

# jsii works on Node.js 20, which this package still supports. scripts/check-languages.sh checks for reserved words.
export JSII_SILENCE_WARNING_END_OF_LIFE_NODE_VERSION=20
(cd "$stage" && "$root/node_modules/.bin/jsii" --silence-warnings=reserved-word "$@")
rm -rf lib
cp -r "$stage/lib" lib
# jsii does not emit the JSON files that the sources import.
(cd src && find . -name '*.json' -exec cp {} ../lib/{} \;)
cp "$stage/.jsii" .jsii
