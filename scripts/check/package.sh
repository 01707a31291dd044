#!/usr/bin/env bash
# Checks that the npm tarball in dist/, which a release publishes, is small, contains no sources, carries the licenses of
# what it bundles, and has imports, entry points and links that resolve. It and the wheels must have the READMEs for
# registries.
set -euo pipefail
cd "$(dirname "$0")/../.."

# Every wheel and jar contains the tarball, so users of all languages download it. The limit catches accidents.
readonly MAX_TARBALL_BYTES=2800000

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

version=$(node -p "require('./package.json').version")
tarball=dist/js/cdk-custom-resource-kit@$version.jsii.tgz
[ -f "$tarball" ] || { echo "check-package: $tarball is not built. Run: npm run package" >&2; exit 1; }
bytes=$(wc -c <"$tarball")
echo "tarball: $bytes bytes"
[ "$bytes" -le "$MAX_TARBALL_BYTES" ] || { echo "The tarball exceeds $MAX_TARBALL_BYTES bytes."; exit 1; }

files=$(tar -tzf "$tarball")
for wanted in package/.jsii package/assets/s3/index.js package/assets/responder/index.js package/assets/runtime/index.js package/assets/contract/index.mjs package/assets/python/custom_resource_kit/__init__.py package/lib/index.js package/README.md package/API.md package/docs/README.md package/LICENSE; do
  grep -qx "$wanted" <<<"$files" || { echo "The tarball does not contain $wanted."; exit 1; }
done
unwanted=$(grep -E '^package/(src|lambda|local|python|rosetta|test|examples|demo|bench|scripts|\.ci|\.projen|jest\.|eslint\.)|\.png$|^package/lib-node/lambda/runtime/.*\.js$' <<<"$files" || true)
[ -z "$unwanted" ] || { echo "The tarball contains files that must not be published:"; echo "$unwanted"; exit 1; }

# check_readme FILE: only scripts/build/registry-readme.ts writes links to the tag.
check_readme() {
  grep -qF "/blob/v$version/" "$1" || { echo "${1#"$work"/} lacks the README for registries. Run: npm run package"; exit 1; }
}
tar -xzf "$tarball" -C "$work"
for wheel in dist/python/*.whl; do python3 -m zipfile -e "$wheel" "$work"; done
for file in "$work"/package/{README.md,.jsii} "$work"/cdk_custom_resource_kit{,_handler}-"$version".dist-info/METADATA; do check_readme "$file"; done
node --import tsx scripts/check/packed-links.ts "$work/package"

scripts/install.mjs scripts/tools
tools=scripts/tools/node_modules/.bin
"$tools/publint" "$tarball" --strict
# .jsii is data that jsii reads, not a module.
"$tools/attw" "$tarball" --exclude-entrypoints .jsii

# Loading each entry point reveals missing files.
mkdir "$work/node_modules"
mv "$work/package" "$work/node_modules/cdk-custom-resource-kit"
node --import tsx scripts/check/packed-files.ts "$work/node_modules/cdk-custom-resource-kit"
for peer in aws-cdk-lib constructs; do ln -s "$PWD/node_modules/$peer" "$work/node_modules"; done
for entry in '' /contract /typed /runtime /local; do (cd "$work" && node -e "require('cdk-custom-resource-kit$entry')"); done
