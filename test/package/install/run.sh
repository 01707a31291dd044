#!/usr/bin/env bash
# Installs the package as users do, and deploys a resource with it locally. It covers the tarball and a Git URL, with
# npm, pnpm and Yarn's Plug'n'Play, in a standalone project and in a workspace.
#
# Arguments: the cases to run, such as npm_git. The default is all of them.
#
# Installing from Git builds the package, which takes minutes. So only npm_git builds it, and the others get a repository
# whose build copies this folder's. With BUILD_ALWAYS=1, they build it too.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Yarn and pnpm use the registry that npm is configured for.
registry=$(npm config get registry)
export YARN_NPM_REGISTRY_SERVER=$registry npm_config_registry=$registry
export YARN_ENABLE_GLOBAL_CACHE=false YARN_ENABLE_TELEMETRY=false YARN_ENABLE_IMMUTABLE_INSTALLS=false
export npm_config_audit=false npm_config_fund=false

readonly PEERS='"aws-cdk-lib": "^2.220.0", "constructs": "^10.5.0", "esbuild": "*"'

# address REPOSITORY: prints the Git URL of its last commit.
address() {
  echo "git+file://$1#$(git -C "$1" rev-parse HEAD)"
}

# create_prebuilt FOLDER: creates a repository with the files of the last commit, but without development dependencies.
# The package manager still has to start `build:all`, and to pack its output.
create_prebuilt() (
  mkdir "$1"
  cd "$1"
  git -C "$root" archive HEAD | tar -x
  npm pkg delete devDependencies
  npm pkg set "scripts.build:all=for built in assets lib lib-node .jsii; do cp -r '$root'/\$built .; done"
  # Otherwise npm would install the peers in their place.
  echo 'legacy-peer-deps=true' >>.npmrc
  echo '{ "lockfileVersion": 3, "packages": {} }' >package-lock.json
  git init --quiet
  git add --all
  git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --quiet --message prebuilt
)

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
  # Nothing is downloaded any more, and reading a company's certificates slows down each start of Node.js.
  export NODE_EXTRA_CA_CERTS=
  "$@" node app.mjs
  # The user's own cache may have AWS packages.
  XDG_CACHE_HOME=$work/cache "$@" cdk-custom-resource-kit deploy cdk.out --state local.json | tee deploy.log
  grep -q 'Hello Bob' deploy.log
}

npm_tarball() {
  project npm "file:$tarball"
  npm install
  deploy npx --no
}

npm_workspace() {
  project workspace/packages/infra "file:$tarball"
  echo '{ "private": true, "workspaces": ["packages/*"] }' >"$work/workspace/package.json"
  npm install --prefix "$work/workspace"
  deploy npx --no
}

# install_as_readme FOLDER REPOSITORY: creates the app, and adds the package with the README's command.
install_as_readme() {
  project "$1" '*'
  npm pkg delete dependencies.cdk-custom-resource-kit
  KIT=$2 bash -c "$(grep '^npm install .*git+file' "$root/README.md")"
}

npm_git() {
  # pnpm builds with a temporary folder in its store, so the build must work where the path of a socket would exceed
  # 108 bytes. Node.js truncates such a path, and every prefix of this one exists.
  local long=$work/$(printf 'x/%.0s' {1..54})
  mkdir -p "$long"
  TMPDIR=$long install_as_readme npm-git "$root"
  deploy npx --no
}

# npm 12 rejects Git URLs and skips install scripts, unless they are allowed. It needs a current Node.js.
npm12_git() {
  mkdir "$work/npm12"
  cd "$work/npm12"
  echo '{ "dependencies": { "node": "24", "npm": "12" }, "allowScripts": { "node": true } }' >package.json
  npm install
  PATH=$work/npm12/node_modules/.bin:$PATH
  install_as_readme npm12-git "$repository"
  echo 'allow-git=all' >.npmrc
  npm ci && deploy npx --no
}

pnpm_tarball() {
  project pnpm "file:$tarball"
  printf 'onlyBuiltDependencies: [esbuild]\n' >pnpm-workspace.yaml
  pnpm install --no-frozen-lockfile
  deploy pnpm exec
}

pnpm_git() {
  project pnpm-git "$(address "$repository")"
  # pnpm runs build scripts only for the packages that the project lists.
  printf 'onlyBuiltDependencies: [esbuild, "cdk-custom-resource-kit@%s"]\n' "$(address "$repository")" >pnpm-workspace.yaml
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
  "$(git --exec-path)/git-daemon" --listen=127.0.0.1 --port=$port --base-path="$repository" --export-all --reuseaddr &
  trap "kill $!" EXIT
  project yarn-git "git://127.0.0.1:$port/.git#commit=$(git -C "$repository" rev-parse HEAD)"
  touch yarn.lock
  echo 'approvedGitRepositories: ["**"]' >.yarnrc.yml
  yarn install
  deploy yarn exec
}

cd "$root"
npm pack --ignore-scripts --silent --pack-destination "$work" >/dev/null
tarball=$(echo "$work"/*.tgz)
repository=$root
if [ -z "${BUILD_ALWAYS:-}" ]; then
  repository=$work/prebuilt
  create_prebuilt "$repository"
fi
npm install --silent --prefix "$work/tools" pnpm@10 @yarnpkg/cli-dist@4
PATH=$work/tools/node_modules/.bin:$PATH
# pnpm's cases share a store, which is removed with them.
export npm_config_store_dir=$work/a-store-in-a-home-folder-with-a-long-name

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
[ $# -gt 0 ] || set -- npm_git npm12_git pnpm_git yarn_git npm_tarball npm_workspace pnpm_tarball yarn_tarball
for name in "$@"; do
  [ "$(jobs -rp | wc -l)" -lt 2 ] || wait -n
  try "$name" &
done
wait
failed=$(find "$work" -maxdepth 1 -name '*.failed' | wc -l)
echo "$(($# - failed)) passed, $failed failed"
[ "$failed" -eq 0 ]
