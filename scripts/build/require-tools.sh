#!/usr/bin/env bash
# Names each missing tool of these languages, before a build that takes minutes: `require-tools.sh python java`.
# Go and .NET need none, because scripts/build/package.sh can leave their packages as source code.
set -euo pipefail
status=0

# require TOOL COMMAND...: reports the tool if the command fails. Finding the program is not enough, because macOS and
# version managers have placeholders for programs that are not installed.
require() {
  "${@:2}" >/dev/null 2>&1 && return
  echo "package:$language needs $1. Install it, and run the task again." >&2
  status=1
}

for language in "$@"; do
  case $language in
    python)
      # The package "build" requires that version: https://pypi.org/project/build/1.5.0/
      require 'Python 3.10 or later as python3 in PATH, with venv (on Debian and Ubuntu, python3-venv)' \
        python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 10))'
      ;;
    java)
      # Maven prefers JAVA_HOME to PATH. It cannot start without Java, so it is only looked up.
      require 'a JDK, in JAVA_HOME if that is set, or else in PATH' "${JAVA_HOME:+$JAVA_HOME/bin/}javac" -version
      require 'Maven as mvn in PATH' command -v mvn
      ;;
  esac
done
if [ "$status" -ne 0 ] && [ $# -gt 1 ]; then
  echo "To build only one language, run npm run package:LANGUAGE, with one of: $*" >&2
fi
exit "$status"
