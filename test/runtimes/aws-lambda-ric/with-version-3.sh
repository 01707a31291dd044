#!/usr/bin/env bash
# Like with.sh, but with version 3 of the client, which Lambda has up to Node.js 22. Unlike version 4, it listens for
# uncaught errors: `with-version-3.sh npm run test:faults -- --column 22 --amazon --only 'crash '`.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
modules=$here/node_modules
"$here/with.sh" true

# Both versions have the same native module, which takes minutes to compile.
cmp "$modules/aws-lambda-ric/src/native/rapid-client.cc" "$modules/aws-lambda-ric-3/src/rapid-client.cc"

# The local Lambda host starts a package's entry point, but that of version 3 only exports `run`.
export NODE_PATH=$modules/.version-3
client=$NODE_PATH/aws-lambda-ric
mkdir -p "$client"
cp "$modules/aws-lambda-ric/rapid-client.node" "$modules/aws-lambda-ric-3/dist/index.mjs" "$client"
echo "import('./index.mjs').then(({ run }) => run(process.env.LAMBDA_TASK_ROOT, process.env._HANDLER));" >"$client/index.js"
exec "$@"
