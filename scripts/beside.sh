#!/usr/bin/env bash
# Runs projen tasks on two cores: the first task runs in parallel with the others, which run in sequence. Fails if any
# task fails. Example: scripts/beside.sh compile bundle compile:node
set -uo pipefail

projen "$1" &
first=$!
status=0
for task in "${@:2}"; do
  projen "$task" || { status=$?; break; }
done
wait "$first" && exit "$status"
