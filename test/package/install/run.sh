#!/usr/bin/env bash
# Installs the package as users do, and deploys a resource with it locally. It covers the tarball and a Git URL, with
# npm, pnpm and Yarn's Plug'n'Play, in a standalone project and in a workspace, and the tarball with Bun and Yarn 1.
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
# Yarn, pnpm and Bun use the registry that npm is configured for.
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
  npm pkg set "scripts.build:all=echo building; for built in assets lib lib-node .jsii; do cp -r '$root'/\$built .; done"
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

# new_project FOLDER: creates the app, without the package.
new_project() {
  project "$1" '*'
  npm pkg delete dependencies.cdk-custom-resource-kit
}

# add_tarball MANAGER: adds the package with the command in that package manager's row of the manual.
add_tarball() {
  cp "$tarball" .
  bash -c "$(grep "^| $1 |" "$root/docs/start/languages.md" | cut -d '`' -f 2)"
}

# add_from_git REPOSITORY: adds the package with the manual's command.
add_from_git() {
  KIT=$1 bash -c "$(grep '^npm install .*git+file' "$root/docs/start/languages.md")"
}

# npm 12 rejects Git URLs and skips install scripts, unless they are allowed. It needs a current Node.js.
install_npm12() (
  mkdir "$work/npm12-tool"
  cd "$work/npm12-tool"
  echo '{ "dependencies": { "node": "24", "npm": "12" }, "allowScripts": { "node": true } }' >package.json
  npm install --loglevel=error
)

use_npm12() {
  PATH=$work/npm12-tool/node_modules/.bin:$PATH
  [[ $(npm --version) == 12.* ]] || { echo 'npm 12 is not installed. The name of its case must start with npm12_.'; exit 1; }
}

# The README's command must build again, although the clone has an earlier build, as it does after a `git pull`.
npm12_readme() {
  create_prebuilt "$work/pulled"
  mkdir "$work/pulled/lib"
  echo 'throw new Error("An earlier build was packed.");' >"$work/pulled/lib/index.js"
  use_npm12
  new_project npm12-readme
  KIT=$work/pulled bash -c "$(grep '^npm pack ' "$root/README.md")"
  # Scripts read the name from standard output, so the build must not write there.
  [ "$(npm pack --quiet "$work/pulled")" = "$(basename "$tarball")" ] || return
  # A pipeline has only the committed tarball.
  rm -rf "$work/pulled"
  npm ci && deploy npx --no
}

# The manual's flag must build the package, although the user's settings forbid scripts.
npm12_no_scripts() {
  local flag
  flag=$(grep -o -- '--no-[a-z]*-scripts' "$root/docs/start/languages.md") || return
  create_prebuilt "$work/unbuilt"
  use_npm12
  new_project npm12-no-scripts
  echo 'ignore-scripts=true' >.npmrc
  npm install "./$(npm pack --quiet "$flag" "$work/unbuilt")" && deploy npx --no
}

# Yarn 1 keeps its first copy of a tarball, so the manual advises another file name for a new build.
yarn1_new_build() {
  npm install --prefix "$work/yarn1-tool" yarn@1 || return
  export PATH=$work/yarn1-tool/node_modules/.bin:$PATH
  export YARN_REGISTRY=$registry YARN_CACHE_FOLDER=$work/yarn1-cache YARN_DISABLE_SELF_UPDATE_CHECK=true
  # The newest aws-cdk-lib has a dependency that declares Node.js 22, which only Yarn 1 enforces.
  export YARN_IGNORE_ENGINES=true
  new_project yarn1
  tar -xzf "$tarball"
  echo 'throw new Error("An earlier build is installed.");' >package/lib/index.js
  tar -czf first.tgz package
  yarn add ./first.tgz || return
  cp "$tarball" second.tgz
  yarn add ./second.tgz && deploy yarn
}

npm_tarball() {
  new_project npm
  add_tarball npm
  deploy npx --no
}

npm_workspace() {
  project workspace/packages/infra "file:$tarball"
  echo '{ "private": true, "workspaces": ["packages/*"] }' >"$work/workspace/package.json"
  npm install --prefix "$work/workspace"
  deploy npx --no
}

npm_git() {
  # pnpm builds with a temporary folder in its store, so the build must work where the path of a socket would exceed
  # 108 bytes. Node.js truncates such a path, and every prefix of this one exists.
  local long=$work/$(printf 'x/%.0s' {1..54})
  mkdir -p "$long"
  new_project npm-git
  TMPDIR=$long add_from_git "$root"
  deploy npx --no
}

npm12_git() {
  use_npm12
  new_project npm12-git
  add_from_git "$repository"
  echo 'allow-git=all' >.npmrc
  npm ci && deploy npx --no
}

pnpm_tarball() {
  new_project pnpm
  printf 'onlyBuiltDependencies: [esbuild]\n' >pnpm-workspace.yaml
  add_tarball pnpm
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
  new_project yarn
  touch yarn.lock
  add_tarball Yarn
  deploy yarn exec
}

# Yarn does not accept a file URL for Git, so git-daemon serves the repository on the loopback interface.
yarn_git() {
  local port
  port=$(node -e "const server = net.createServer().listen(0, '127.0.0.1', () => { console.log('%s', server.address().port); server.close(); })")
  "$(git --exec-path)/git-daemon" --listen=127.0.0.1 --port=$port --base-path="$repository" --export-all --reuseaddr &
  trap "kill $!" EXIT
  project yarn-git "git://127.0.0.1:$port/.git#commit=$(git -C "$repository" rev-parse HEAD)"
  touch yarn.lock
  echo 'approvedGitRepositories: ["**"]' >.yarnrc.yml
  yarn install
  deploy yarn exec
}

bun_tarball() {
  mkdir "$work/bun-tool"
  cp "$root"/test/runtimes/bun/package*.json "$work/bun-tool"
  npm ci --ignore-scripts --prefix "$work/bun-tool"
  # The package "bun" only copies the executable from there, in an install script.
  local folders=("$work"/bun-tool/node_modules/@oven/bun-*/bin)
  export PATH=${folders[0]}:$PATH DO_NOT_TRACK=1 BUN_INSTALL_CACHE_DIR=$work/bun-cache
  new_project bun
  add_tarball Bun
  deploy bun run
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

[ $# -gt 0 ] || set -- npm_git npm12_git pnpm_git yarn_git npm12_readme npm_tarball npm_workspace pnpm_tarball yarn_tarball bun_tarball \
  npm12_no_scripts yarn1_new_build
[[ $* != *npm12_* ]] || install_npm12
# Run two cases at a time, because they mostly wait for downloads.
for name in "$@"; do
  [ "$(jobs -rp | wc -l)" -lt 2 ] || wait -n
  try "$name" &
done
wait
failed=$(find "$work" -maxdepth 1 -name '*.failed' | wc -l)
echo "$(($# - failed)) passed, $failed failed"
[ "$failed" -eq 0 ]
