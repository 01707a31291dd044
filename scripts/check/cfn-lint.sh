#!/usr/bin/env bash
# Synthesizes the apps in test/src/synth, and checks their templates with the pinned version of cfn-lint from PyPI.
set -euo pipefail
cd "$(dirname "$0")/../.."

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

python3 -m venv "$work/venv"
"$work/venv/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement test/src/synth/requirements.txt
npx tsx test/src/synth/apps.ts "$work/cdk.out"

# W3005 is ignored because the CDK adds DependsOn even where a reference already implies it.
"$work/venv/bin/cfn-lint" --ignore-checks W3005 -- "$work"/cdk.out/*.template.json
echo "cfn-lint found no problems in $(ls "$work"/cdk.out/*.template.json | wc -l) templates"
