#!/usr/bin/env bash
# Compiles src/ with jsii against the oldest aws-cdk-lib and constructs that users may bring: what only newer ones have does not compile, and the packages of
# no language ask for more. jsii takes these versions from package.json and node_modules, where the newest are developed with: so it runs in a folder of its own.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
stage=$root/node_modules/.cache/jsii

# Nothing is compiled twice: `npm run demo` follows `npm test`. The staged package.json is as old as the staged sources; .jsii is written when all has gone well.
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
    throw new Error(`scripts/minimum/package.json: ${name} must be the least version of ${project.peerDependencies[name]}, got ${version}`);
  }
}
writeFileSync(process.argv[2], JSON.stringify({ ...project, devDependencies: { ...project.devDependencies, ...dependencies } }, undefined, 2));
JS

# jsii works on Node.js 20, which is supported here for as long as users have it. Names that are keywords elsewhere are looked at by scripts/check-languages.sh.
export JSII_SILENCE_WARNING_END_OF_LIFE_NODE_VERSION=20
(cd "$stage" && "$root/node_modules/.bin/jsii" --silence-warnings=reserved-word "$@")
rm -rf lib
cp -r "$stage/lib" lib
# jsii does not emit the JSON files that the sources import.
(cd src && find . -name '*.json' -exec cp {} ../lib/{} \;)
cp "$stage/.jsii" .jsii
