#!/usr/bin/env bash
# Installs the package as users do, and deploys a resource with it locally. It covers the tarball and a Git URL, with
# npm, pnpm and Yarn's Plug'n'Play, in a standalone project and in a workspace.
#
# Arguments: the cases to run, such as npm_git. The default is all of them.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Yarn and pnpm use the registry that npm is configured for.
registry=$(npm config get registry)
export YARN_NPM_REGISTRY_SERVER=$registry npm_config_registry=$registry
export YARN_ENABLE_GLOBAL_CACHE=false YARN_ENABLE_TELEMETRY=false YARN_ENABLE_IMMUTABLE_INSTALLS=false
pnpm() { npx --yes pnpm@10 "$@"; }
yarn() { npx --yes --package @yarnpkg/cli-dist@4 yarn "$@"; }

readonly PEERS='"aws-cdk-lib": "^2.220.0", "constructs": "^10.5.1", "esbuild": "*"'
readonly COMMIT=$(git -C "$root" rev-parse HEAD)

# project FOLDER SOURCE: creates the app, which depends on the package at SOURCE.
project() {
  mkdir -p "$work/$1"
  cp "$here"/*.mjs "$work/$1"
  printf '{ "name": "app", "private": true, "type": "module", "dependencies": { "cdk-custom-resource-kit": "%s", %s } }' "$2" "$PEERS" \
    >"$work/$1/package.json"
  cd "$work/$1"
}

# deploy RUN...: synthesizes and deploys the app. RUN is the command that starts a program in the project. The greeting
# comes from the handler, so it proves that the function ran.
deploy() {
  "$@" node app.mjs
  "$@" cdk-custom-resource-kit deploy cdk.out --state local.json | tee deploy.log
  grep -q 'Hello Bob' deploy.log
}

npm_tarball() {
  project npm "file:$tarball"
  npm install --no-audit --no-fund
  deploy npx --no
}

npm_workspace() {
  project workspace/packages/infra "file:$tarball"
  echo '{ "private": true, "workspaces": ["packages/*"] }' >"$work/workspace/package.json"
  npm install --no-audit --no-fund --prefix "$work/workspace"
  deploy npx --no
}

npm_git() {
  project npm-git "git+file://$root#$COMMIT"
  npm install --no-audit --no-fund
  deploy npx --no
}

pnpm_tarball() {
  project pnpm "file:$tarball"
  printf 'onlyBuiltDependencies: [esbuild]\n' >pnpm-workspace.yaml
  pnpm install --no-frozen-lockfile
  deploy pnpm exec
}

pnpm_git() {
  project pnpm-git "git+file://$root#$COMMIT"
  # pnpm runs build scripts only for the packages that the project lists.
  printf 'onlyBuiltDependencies: [esbuild, "cdk-custom-resource-kit@git+file://%s#%s"]\n' "$root" "$COMMIT" >pnpm-workspace.yaml
  # pnpm builds the package in its store. The build must work in a path that is too long for a socket (108 bytes).
  echo "storeDir: $work/a-store-in-a-home-folder-with-a-long-name" >>pnpm-workspace.yaml
  pnpm install --no-frozen-lockfile
  deploy pnpm exec
}

yarn_tarball() {
  project yarn "file:$tarball"
  touch yarn.lock
  yarn install
  deploy yarn exec
}

# Yarn does not accept a file URL for Git, so git-daemon serves the repository on the loopback interface.
yarn_git() {
  local port=9418
  "$(git --exec-path)/git-daemon" --listen=127.0.0.1 --port=$port --base-path="$root" --export-all --reuseaddr &
  trap "kill $!" EXIT
  project yarn-git "git://127.0.0.1:$port/.git#commit=$COMMIT"
  touch yarn.lock
  echo 'approvedGitRepositories: ["**"]' >.yarnrc.yml
  yarn install
  deploy yarn exec
}

cd "$root"
npm pack --silent --pack-destination "$work" >/dev/null
tarball=$(echo "$work"/*.tgz)

# try CASE: runs a case and prints the result. For a failure, it also prints the end of the output.
try() {
  local start=$SECONDS
  # The last step of each case searches for the greeting, so it fails if any earlier step did.
  if ("$1") >"$work/$1.log" 2>&1; then
    echo "✓ $1 ($((SECONDS - start)) s)"
  else
    touch "$work/$1.failed"
    printf '%s\n' "$(tail -n 60 "$work/$1.log")" "✗ $1 ($((SECONDS - start)) s)"
  fi
}

# Run two cases at a time, because they mostly wait for downloads.
[ $# -gt 0 ] || set -- npm_git pnpm_git yarn_git npm_tarball npm_workspace pnpm_tarball yarn_tarball
for name in "$@"; do
  [ "$(jobs -rp | wc -l)" -lt 2 ] || wait -n
  try "$name" &
done
wait
failed=$(find "$work" -maxdepth 1 -name '*.failed' | wc -l)
echo "$(($# - failed)) passed, $failed failed"
[ "$failed" -eq 0 ]
