#!/usr/bin/env bash
# Deploys the handlers of docs/migrations.md with the real tools. Arguments go to Jest: `-t Drizzle` selects one tool.
set -euo pipefail
cd "$(dirname "$0")/../.."
scripts/install.mjs test/migrations/packages
npx jest --ci --config test/migrations/jest.config.json "$@"
