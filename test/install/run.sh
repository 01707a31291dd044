#!/usr/bin/env bash
# Installs the package as users do, and deploys a resource with it on this machine: from the tarball and from a git address, with npm,
# pnpm and Yarn's Plug'n'Play, in a project of its own and in a workspace. Arguments: some of the functions' names below; all by default.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Yarn and pnpm ask the registry that npm is set up for.
registry=$(npm config get registry)
export YARN_NPM_REGISTRY_SERVER=$registry npm_config_registry=$registry
export YARN_ENABLE_GLOBAL_CACHE=false YARN_ENABLE_TELEMETRY=false YARN_ENABLE_IMMUTABLE_INSTALLS=false
pnpm() { npx --yes pnpm@10 "$@"; }
yarn() { npx --yes --package @yarnpkg/cli-dist@4 yarn "$@"; }

readonly PEERS='"aws-cdk-lib": "^2.220.0", "constructs": "^10.5.1", "esbuild": "*"'
readonly COMMIT=$(git -C "$root" rev-parse HEAD)

# project FOLDER SOURCE: the app, which asks for the package from SOURCE.
project() {
  mkdir -p "$work/$1"
  cp "$here"/*.mjs "$work/$1"
  printf '{ "name": "app", "private": true, "type": "module", "dependencies": { "cdk-custom-resource-kit": "%s", %s } }' "$2" "$PEERS" \
    >"$work/$1/package.json"
  cd "$work/$1"
}

# deploys RUN...: RUN starts a program of the project. The output is the handler's, so the function has run.
deploys() {
  "$@" node app.mjs
  "$@" cdk-custom-resource-kit deploy cdk.out --state local.json | tee deploy.log
  grep -q 'Hello Bob' deploy.log
}

npm_tarball() {
  project npm "file:$tarball"
  npm install --no-audit --no-fund
  deploys npx --no
}

npm_workspace() {
  project workspace/packages/infra "file:$tarball"
  echo '{ "private": true, "workspaces": ["packages/*"] }' >"$work/workspace/package.json"
  npm install --no-audit --no-fund --prefix "$work/workspace"
  deploys npx --no
}

npm_git() {
  project npm-git "git+file://$root#$COMMIT"
  npm install --no-audit --no-fund
  deploys npx --no
}

pnpm_tarball() {
  project pnpm "file:$tarball"
  printf 'onlyBuiltDependencies: [esbuild]\n' >pnpm-workspace.yaml
  pnpm install --no-frozen-lockfile
  deploys pnpm exec
}

pnpm_git() {
  project pnpm-git "git+file://$root#$COMMIT"
  # pnpm runs the scripts of those packages alone that the project names.
  printf 'onlyBuiltDependencies: [esbuild, "cdk-custom-resource-kit@git+file://%s#%s"]\n' "$root" "$COMMIT" >pnpm-workspace.yaml
  # pnpm builds the package inside its store. The build has to work where no socket's path fits (108 bytes).
  echo "storeDir: $work/a-store-in-a-home-folder-with-a-long-name" >>pnpm-workspace.yaml
  pnpm install --no-frozen-lockfile
  deploys pnpm exec
}

yarn_tarball() {
  project yarn "file:$tarball"
  touch yarn.lock
  yarn install
  deploys yarn exec
}

# Yarn takes no git address that is a file: git itself serves the repository on the loopback interface.
yarn_git() {
  local port=9418
  "$(git --exec-path)/git-daemon" --listen=127.0.0.1 --port=$port --base-path="$root" --export-all --reuseaddr &
  trap "kill $!" EXIT
  project yarn-git "git://127.0.0.1:$port/.git#commit=$COMMIT"
  touch yarn.lock
  echo 'approvedGitRepositories: ["**"]' >.yarnrc.yml
  yarn install
  deploys yarn exec
}

cd "$root"
npm pack --silent --pack-destination "$work" >/dev/null
tarball=$(echo "$work"/*.tgz)

# try WAY: tells whether it worked, and shows the end of its output if it did not.
try() {
  local start=$SECONDS
  # The last step of each way, the search for the greeting, fails if one before it did.
  if ("$1") >"$work/$1.log" 2>&1; then
    echo "✓ $1 ($((SECONDS - start)) s)"
  else
    touch "$work/$1.failed"
    printf '%s\n' "$(tail -n 60 "$work/$1.log")" "✗ $1 ($((SECONDS - start)) s)"
  fi
}

# Two at a time: most of it is waiting for packages.
[ $# -gt 0 ] || set -- npm_git pnpm_git yarn_git npm_tarball npm_workspace pnpm_tarball yarn_tarball
for way in "$@"; do
  [ "$(jobs -rp | wc -l)" -lt 2 ] || wait -n
  try "$way" &
done
wait
failed=$(find "$work" -maxdepth 1 -name '*.failed' | wc -l)
echo "$(($# - failed)) passed, $failed failed"
[ "$failed" -eq 0 ]
