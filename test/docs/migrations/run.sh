#!/usr/bin/env bash
# Deploys the manual's migrations with the real tools. Arguments go to Jest: `-t Drizzle` selects one tool.
# A test that needs more than Knex installs more-packages/ itself, so that `.ci/run --all` does not.
set -euo pipefail
cd "$(dirname "$0")/../../.."
scripts/install.mjs test/docs/migrations/packages
npx jest --ci --config test/docs/migrations/jest.suite.cjs "$@"
