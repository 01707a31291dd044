#!/usr/bin/env bash
# Checks the module for Python handlers: builds and installs its wheel, and runs Ruff, mypy and pytest. pytest runs
# again on each other Python version of Lambda that the PATH or pyenv has. micromamba, if present, adds the newest.
# ALL_PYTHONS=false omits those.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../../.." && pwd)
venv=$here/.venv
cache=$root/node_modules/.cache/python-module
readonly NEWEST=3.15
readonly VERSIONS=(3.10 3.11 3.12 3.13 3.14 "$NEWEST")

# find_python VERSION: prints the path of an interpreter, or fails.
find_python() {
  local python
  for python in "python$1" "${PYENV_ROOT:-$HOME/.pyenv}/versions/$1".*/bin/python "$cache/$1/bin/python"; do
    "$python" -c 'import sys; print(sys.executable)' 2>/dev/null && return
  done
  [ "$1" = "$NEWEST" ] && command -v micromamba >/dev/null &&
    micromamba create --quiet --yes --no-pyc --prefix "$cache/$1" --channel conda-forge "python=$1" >&2 &&
    echo "$cache/$1/bin/python"
}

cd "$root"
mkdir -p "$cache"
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement "$here/requirements.txt" ./python
grep -qx 'Metadata-Version: 2.4' "$venv"/lib/python*/site-packages/cdk_custom_resource_kit_handler-*/METADATA ||
  { echo 'The release cannot upload this wheel. Set core-metadata-version to 2.4 in python/pyproject.toml.' >&2; exit 1; }

"$venv/bin/ruff" check --no-cache --config python/pyproject.toml python lambda/database "$here"
# With --strict, an unused `type: ignore` is an error, so the last two files prove that the types reject what they list.
# The files for apps need the CDK, so test/package/consumers checks their types.
"$venv/bin/mypy" --strict --python-version 3.10 --cache-dir "$cache/mypy" --exclude '/(cdk\.py$|_cdk/)' \
  python/custom_resource_kit lambda/database/wrapper.py "$here"/{mistakes,typed_outputs}.py

export VECTORS=$cache/vectors.json
node --import tsx "$here/vectors.ts" >"$VECTORS"

# The other interpreters borrow the packages. They cannot load pydantic, which is compiled, and so skip its tests.
packages=$("$venv/bin/python" -c 'import sysconfig; print(sysconfig.get_path("purelib"))')
own=$("$venv/bin/python" -c 'import sys; print("%d.%d" % sys.version_info[:2])')
pytest=(-m pytest --quiet -p no:cacheprovider -W error --rootdir "$here" "$here")
for version in "${VERSIONS[@]}"; do
  [ "$version" != "$own" ] && [ "${ALL_PYTHONS:-true}" = true ] || continue
  if python=$(find_python "$version"); then
    echo "Python $version"
    PYTHON_LIFECYCLES=50 PYTHONPATH=$packages "$python" "${pytest[@]}" --assert=plain
  else
    echo "Python $version is not installed, so it was not tested."
  fi
done
echo "Python $own"
"$venv/bin/python" "${pytest[@]}" | tee "$cache/pytest.log"
echo "$(grep -oE '[0-9]+ passed' "$cache/pytest.log"), 0 failed"
