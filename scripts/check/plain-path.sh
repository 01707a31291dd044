#!/usr/bin/env bash
# The PATH of the README's commands and the integration tests: Node.js, git and the tools that come with every shell.
# A test that needs another program then fails on its author's machine, and not only in the gate.
#
#   scripts/check/plain-path.sh COMMAND...       runs the command with that PATH
#   scripts/check/plain-path.sh --link FOLDER    links the tools into an empty folder, for use as PATH
set -euo pipefail

readonly TOOLS=(node npm npx git sh bash env cat chmod cmp cp dirname find ln ls mkdir mktemp mv rm uname)

# link_tools FOLDER
link_tools() {
  local tool file
  for tool in "${TOOLS[@]}"; do
    file=$(command -v "$tool") || { echo "plain-path: $tool is not in PATH. Install it." >&2; exit 1; }
    ln -s "$file" "$1"
  done
}

if [ "${1:-}" = --link ] && [ -d "${2:-}" ]; then
  link_tools "$2"
  exit
fi

if [[ $# -eq 0 || $1 == -* ]]; then
  echo 'Usage: scripts/check/plain-path.sh COMMAND..., or --link FOLDER with a folder that exists' >&2
  exit 2
fi

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
link_tools "$folder"
env PATH="$folder" "$@"
