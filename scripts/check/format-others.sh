#!/usr/bin/env bash
# Formats the code that Biome does not know: Python with Ruff, and Go with gofmt. With --check, it only checks.
set -euo pipefail
cd "$(dirname "$0")/../.."
venv=node_modules/.cache/ruff

[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/pip" install --quiet --disable-pip-version-check ruff==0.17.8
git ls-files -z '*.py' ':!test/released' | xargs -0 "$venv/bin/ruff" format --no-cache --line-length 120 --target-version py38 "$@"

go_files=(test/package/consumers/go examples/feature-flag-go/{*.go,handler})
if [ "${1:-}" = --check ]; then
  unformatted=$(gofmt -l "${go_files[@]}")
  [ -z "$unformatted" ] || { echo "Run scripts/check/format-others.sh to format $unformatted"; exit 1; }
else
  gofmt -w "${go_files[@]}"
fi
