#!/usr/bin/env bash
# Tests the apps in this folder against the packages that `npm run package` built, each installed with its language's
# own tool. For each app, it runs the app's tests, compares its assembly with the TypeScript app's, and deploys it with
# LocalCloudFormation. The working folder is dist/consumers.
#
# Arguments: python, java or go. The default is all three. `python_types` runs only mypy, on the app and the module.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../.." && pwd)
dist=$root/dist
work=$dist/consumers
version=$(cd "$root" && node -p "require('./package.json').version")
passed=0
failed=0

[ -d "$dist/js" ] || { echo 'test/package/consumers: The packages are not built. Run: npm run package' >&2; exit 1; }
# The apps receive their context and output folder in these variables, as they do from the CDK CLI.
unset CDK_OUTDIR CDK_CONTEXT_JSON
export JSII_SILENCE_WARNING_END_OF_LIFE_NODE_VERSION=1

# add_results PASSED FAILED: adds the counts of a test run to the totals.
add_results() {
  passed=$((passed + $1))
  failed=$((failed + $2))
}

# copy_app NAME: copies an app to the working folder, replacing any earlier copy.
copy_app() {
  rm -rf "${work:?}/$1"
  mkdir -p "$work"
  cp -r "$here/$1" "$work/$1"
}

# print_sample LANGUAGE [NUMBER]: prints a code block in that language from the manual, by default the first.
print_sample() {
  awk -v start="\`\`\`$1" -v wanted="${2:-1}" '/^```/ { inside = $0 == start && ++count == wanted; next } inside' "$root/docs/providers/relay-provider.md"
}

# context [RELAY]: prints the apps' context. Only the TypeScript app needs RELAY, which describes the relayed function.
context() {
  printf '{"handlers":"%s"%s}' "$work/handlers" "${1:+,\"relay\":$1}"
}

# Installs the tarball in a new project, and builds the reference app and the handlers that all apps use.
typescript() {
  copy_app typescript
  rm -rf "$work/handlers"
  (
    cd "$work/typescript"
    cp "$here/npm/package.json" .
    cp "$dist"/js/*.tgz kit.tgz
    npm install --no-audit --no-fund --no-save ./kit.tgz
    cp "$here"/handlers/*.handler.ts .
    npx esbuild database-user.handler.ts --bundle --minify --keep-names --platform=node --target=node22 --outfile="$work/handlers/database-user/index.js"
    npx tsc
  )
}

# compare LANGUAGE CODE HANDLER RUNTIME: compares an assembly with that of a TypeScript app with the same function.
compare() {
  local expected=$work/assemblies/$1-expected
  CDK_CONTEXT_JSON=$(context "{\"code\":\"$2\",\"handler\":\"$3\",\"runtime\":\"$4\"}") CDK_OUTDIR=$expected node "$work/typescript/out/app.js"
  if (cd "$root" && npx tsx "$here/compare-assemblies.ts" "$expected" "$work/assemblies/$1"); then add_results 1 0; else add_results 0 1; fi
}

# deploy LANGUAGE STACK...: deploys the stacks locally, with the shipped functions.
deploy() {
  if (cd "$root" && npx tsx "$here/deploy.ts" "$work/assemblies/$1" "${@:2}"); then add_results 1 0; else add_results 0 1; fi
}

# synthesize NAME COMMAND...: runs an app, and writes its assembly to assemblies/NAME.
synthesize() {
  rm -rf "$work/assemblies/$1" "$work/assemblies/$1-expected"
  CDK_CONTEXT_JSON=$(context) CDK_OUTDIR=$work/assemblies/$1 "${@:2}"
}

# Deploys examples/migration-python from outside the repository, where no package of the AWS SDK for JavaScript is found.
migration() (
  app=$(mktemp -d)
  trap 'rm -rf "$app"' EXIT
  export PATH=$work/python/.venv/bin:$PATH XDG_CACHE_HOME=$app/.cache
  cp -r "$root"/examples/migration-python/{app.py,function} "$app" &&
    pip install --quiet --disable-pip-version-check --no-compile --requirement "$app/function/requirements.txt" &&
    cd "$root" && npx tsx "$here/migration.ts" "$app" "$work/typescript/node_modules/.bin/cdk-custom-resource-kit"
)

# run_pytest [FILE]: runs the Python app's tests, and adds their counts to the totals.
run_pytest() {
  local log
  log=$(.venv/bin/pytest -q "$@" 2>&1 | tee -a /dev/stderr | tail -n 1) || true
  add_results "$(grep -oE '[0-9]+ passed' <<<"$log" | grep -oE '[0-9]+' || echo 0)" "$(grep -oE '[0-9]+ (failed|error)' <<<"$log" | grep -oE '[0-9]+' | head -n 1 || echo 0)"
}

python_types() {
  copy_app python
  cd "$work/python"
  python3 -m venv .venv
  .venv/bin/pip install --quiet --disable-pip-version-check --no-compile --constraint <(grep -v '\[' requirements.txt) mypy pydantic pytest "$dist"/python/*.whl
  run_pytest tests/test_tenants.py -k mypy
}

python() {
  copy_app python
  cd "$work/python"
  cp "$root"/docs/{start/getting-started-python,operate/lost-things,write/python-handlers,ready-made/{aws-call,deploy-task,bucket-*}}.md .
  python3 -m venv .venv
  .venv/bin/pip install --quiet --disable-pip-version-check --no-compile --requirement requirements.txt "$dist"/python/*.whl
  cp "$root"/test/runtimes/python/module/{mistakes,typed_outputs}.py .
  npm install --no-audit --no-fund --prefix "$work/pyright" pyright@1.1.414
  PYRIGHT=$work/pyright/node_modules/.bin/pyright PGLITE_SERVER=$root/node_modules/@electric-sql/pglite-socket/dist/scripts/server.js run_pytest
  # The oldest version that the manual allows.
  .venv/bin/pip install --quiet --disable-pip-version-check --no-compile --target "$work/python-oldest" --upgrade pydantic==2.8.0
  PYTHONPATH=$work/python-oldest run_pytest tests/test_random_types.py
  synthesize python .venv/bin/python app.py
  compare python "$work/python/handler" index.handler python3.13
  deploy python Users Topic Relay
  if migration; then add_results 1 0; else add_results 0 1; fi
  synthesize typescript-calls node "$work/typescript/out/aws-calls.js"
  synthesize python-calls .venv/bin/python aws_calls.py
  if "$root/test/emulators/ministack/run.sh" --testMatch '**/test/package/consumers/*.e2e.ts'; then add_results 1 0; else add_results 0 1; fi
}

# Builds the Java function again, for local deployments, with the manual's bootstrap and commands.
build_local_java() (
  cd "$work/java/handler"
  mkdir local
  print_sample sh 1 | sed "s/x86_64/$(uname -m | sed s/aarch64/aarch_64/)/" >local/bootstrap
  mv target first-build
  MAVEN_OPTS="$MAVEN_OPTS -Dmaven.repo.local=$dist/maven" bash -ec "$(print_sample sh 2)" </dev/null
)

java() {
  copy_app java
  cd "$work/java"
  print_sample java >app/src/test/java/com/example/users/UserHandler.java
  # The optimizing compiler costs a short run more than it saves.
  export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
  # An earlier build may have the same version, and Maven would use its cached copy.
  rm -rf "$dist"/maven/io/github/*/cdk-custom-resource-kit
  local maven=(mvn --batch-mode --no-transfer-progress "-Dmaven.repo.local=$dist/maven" "-Dbuilt.repository=file://$dist/java" "-Dbuilt.version=$version")
  local log
  log=$("${maven[@]}" verify -Dmaven.test.failure.ignore=true 2>&1 | tee -a /dev/stderr | grep -E 'Tests run: [0-9]+.*[0-9]$' | tail -n 1)
  local run bad
  run=$(grep -oE 'run: [0-9]+' <<<"$log" | grep -oE '[0-9]+')
  bad=$(($(grep -oE 'Failures: [0-9]+' <<<"$log" | grep -oE '[0-9]+') + $(grep -oE 'Errors: [0-9]+' <<<"$log" | grep -oE '[0-9]+')))
  add_results $((run - bad)) "$bad"
  cd app
  synthesize java "${maven[@]}" --quiet exec:java
  compare java "$work/java/handler/target/handler.jar" com.example.handler.SlugHandler::handle java17
  deploy java Users Topic
  build_local_java
  # With project.build.outputTimestamp, the same source gives the same jar, so a job would not run again.
  if cmp ../handler/{first-build,target}/handler.jar; then add_results 1 0; else add_results 0 1; fi
  synthesize java-local env CDK_CONTEXT_JSON="$(context | sed 's/}$/,"local":"true"}/')" "${maven[@]}" --quiet exec:java
  deploy java-local Relay
  if (cd "$root" && npx tsx "$here/java-sample.ts" "$work/java/handler/local"); then add_results 1 0; else add_results 0 1; fi
}

go() {
  copy_app go
  cd "$work/go"
  local module=github.com/cdk-custom-resource-kit/cdk-custom-resource-kit-go/customresourcekit
  command go mod edit -require "$module@v$version" -replace "$module=$dist/go/customresourcekit"
  # Compiling takes far longer than running, so skip the optimizations. With the settings of build-handler.sh, the
  # standard library is compiled only once.
  export CGO_ENABLED=0 GOFLAGS="${GOFLAGS:-} -mod=mod -trimpath '-gcflags=all=-N -l -dwarf=false'"
  ./build-handler.sh
  local log
  log=$(command go test -v -vet=off . 2>&1 | tee -a /dev/stderr)
  add_results "$(grep -c '^--- PASS' <<<"$log" || true)" "$(grep -cE '^(--- FAIL|FAIL.*(build|setup) failed)' <<<"$log" || true)"
  synthesize go command go run .
  compare go "$work/go/handler/build" bootstrap provided.al2023
  deploy go Users Topic Relay
  if (cd "$root" && npx tsx "$here/go-tutorial.ts"); then add_results 1 0; else add_results 0 1; fi
}

[ "$*" = python_types ] || typescript
[ $# -gt 0 ] || set -- python java go
for language in "$@"; do "$language"; done
echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
