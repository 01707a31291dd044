#!/usr/bin/env bash
# build-release.sh COMMIT FOLDER: puts the examples, the tarball and the wheels of a commit into the folder, unless it
# exists.
set -euo pipefail
commit=$1
folder=$2
[ ! -d "$folder" ] || exit 0
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

# A shallow clone lacks the commit.
git cat-file -e "$commit" 2>/dev/null || git fetch --quiet --depth=1 origin "$commit"

source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
git archive "$commit" | tar -xC "$source"
(cd "$source" && npm ci --no-audit --no-fund && npm run package:python) >"$source/log" 2>&1 || {
  cat "$source/log" >&2
  exit 1
}

mkdir -p "$(dirname "$folder")"
mv "$source/examples" "$source/dist"
mv "$source/dist" "$folder"
