#!/usr/bin/env bash
# upgrade_test.sh [COMMIT]: builds a released version from the repository's history, and rolls a cluster of three from it
# to this one, under load. Fails if a check is missed, a write lost, or an alert lost or doubled.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
released=${1:-54485a9}
scripts/quickstart.sh --no-start
scripts/install_npm.sh tests

old=build/released/$released
if [ ! -x "$old/build/bin/statushived" ]; then
  echo "== building $released"
  mkdir -p "$old/source"
  git archive "$released" | tar -x -C "$old/source"
  # Not optimised: what it stores and says is the same, and it takes a third of the time.
  cmake -S "$old/source" -B "$old/build" -G Ninja -DSTATUSHIVE_TESTS=OFF >/dev/null
  cmake --build "$old/build" --target statushived >"$old/build.log" || { tail -n 20 "$old/build.log"; exit 1; }
fi
STATUSHIVE_RELEASED_BIN_DIR=$PWD/$old/build/bin STATUSHIVE_BIN_DIR=$PWD/build/release/bin \
  tests/integration/npm/run.sh build/npm build/release/upgrade release/upgrade.mjs
