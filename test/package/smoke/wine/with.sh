#!/usr/bin/env bash
# Runs a command with the Windows builds of Node.js and Python, under Wine: `with.sh node --version`. Without a command,
# it only installs them, and prints the folder of drive C. NODE_MAJOR selects another Node.js than 22.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
cache=${XDG_CACHE_HOME:-$HOME/.cache}/cdk-custom-resource-kit/wine
node=${NODE_MAJOR:-22}
drive=$cache/drive_c

for tool in wine x86_64-w64-mingw32-ld micromamba; do
  command -v "$tool" >/dev/null && continue
  echo "wine: $tool is missing. Install micromamba, and run: apt-get install wine wine64 binutils-mingw-w64-x86-64" >&2
  exit 1
done

export WINEPREFIX=$cache WINEARCH=win64 WINEDEBUG=-all LANG=C.UTF-8
# Otherwise, Wine offers to download .NET and a browser engine.
export WINEDLLOVERRIDES='mscoree=;mshtml='
unset DISPLAY WAYLAND_DISPLAY VIRTUAL_ENV

install_windows() {
  mkdir -p "$cache"
  wine wineboot --init
  wine winecfg -v win10
  wineserver --wait
  # Programs in Go, such as esbuild, import ProcessPrng. Wine 8 has that function only under an older name.
  local library=$drive/windows/system32/bcryptprimitives.dll
  if [ ! -f "$library" ]; then
    printf '%s\n' 'LIBRARY bcryptprimitives' EXPORTS 'ProcessPrng = advapi32.SystemFunction036' >"$cache/random.def"
    x86_64-w64-mingw32-as -o "$cache/random.o" /dev/null
    x86_64-w64-mingw32-ld --shared --entry 0 -o "$library" "$cache/random.o" "$cache/random.def"
  fi
  touch "$cache/.installed"
}

install_tools() {
  rm -rf "$drive/node$node"
  # pip on Python 3.13 calls a function that Wine 8 lacks.
  micromamba create --yes --prefix "$drive/node$node" --platform win-64 --override-channels \
    --channel conda-forge "nodejs=$node" python=3.11
  touch "$drive/node$node/.installed"
}

[ -f "$cache/.installed" ] || install_windows >&2
[ -f "$drive/node$node/.installed" ] || install_tools >&2
cp "$here/gaps.cjs" "$drive"
[ $# -gt 0 ] || { echo "$drive"; exit; }

export WINEPATH="C:\\node$node;C:\\node$node\\Library\\bin" NODE_OPTIONS='--require C:/gaps.cjs'
# Under Wine, node.exe cannot write to a pipe of Linux, so the output goes through a file. Python rejects that file, so
# start it from Node.js.
output=$(mktemp)
trap 'rm -f "$output"' EXIT
wine "$@" >>"$output" 2>&1 </dev/null &
tail --lines=+1 --follow --pid=$! "$output"
wait $!
