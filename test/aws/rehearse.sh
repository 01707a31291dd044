#!/usr/bin/env bash
# Rehearses every part of `npm run test:aws`, and prints the report. It needs a built project, and starts an emulator.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
exec "$here/../emulators/ministack/run.sh" --testMatch='**/test/aws/rehearsal.ts'
