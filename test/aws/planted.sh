#!/usr/bin/env bash
# Shows that the rehearsal of `npm run test:aws` fails for each fault in planted-faults.ts. It needs a built project, and
# starts its own emulator. Arguments are passed to Jest, such as `-t output`.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
exec "$here/../emulators/ministack/run.sh" --verbose --testMatch='**/test/aws/planted-faults.ts' "$@"
