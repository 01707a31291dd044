#!/usr/bin/env bash
# Upgrades a BucketFolder that d5a1e96 deployed. With d5a1e96 installed, `tsx play.ts store` writes `deployed`.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
"$here/../../../node_modules/.bin/tsx" "$here/play.ts"
