#!/usr/bin/env bash
# Installs the dependencies of a folder that has its own package.json and lock file: `scripts/install.sh bench`. Does
# nothing if the lock file has not changed since the last installation.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=$1

installed=$folder/node_modules/.installed
cmp -s "$folder/package-lock.json" "$installed" && exit 0
npm ci --prefix "$folder" --ignore-scripts --no-audit --no-fund
cp "$folder/package-lock.json" "$installed"
