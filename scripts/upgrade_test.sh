#!/usr/bin/env bash
# upgrade_test.sh [COMMIT]: builds a released version from the repository's history, and rolls a cluster of three from it
# to this one, under load. Fails if a check is missed, a write lost, or an alert lost or doubled, or if the nodes end with
# different state. STATUSHIVE_BIN_DIR and STATUSHIVE_RELEASED_BIN_DIR name ready binaries, which are then not built.
set -euo pipefail
for name in STATUSHIVE_BIN_DIR STATUSHIVE_RELEASED_BIN_DIR; do
  [ -n "${!name:-}" ] || continue
  [ -x "${!name}/statushived" ] || { echo "error: $name is ${!name}, which has no statushived" >&2; exit 2; }
  printf -v "$name" %s "$(realpath "${!name}")"
done
cd "$(dirname "${BASH_SOURCE[0]}")/.."
released=${1:-0757685}
[ -n "${STATUSHIVE_BIN_DIR:-}" ] || scripts/build.sh
scripts/install_packages.sh upgrade-test
command -v node >/dev/null || scripts/install_packages.sh npm

old=build/released/$released
if [ -z "${STATUSHIVE_RELEASED_BIN_DIR:-}" ] && [ ! -x "$old/build/bin/statushived" ]; then
  echo "== building $released"
  scripts/install_packages.sh build backport
  mkdir -p "$old/source"
  git archive "$released" | tar -x -C "$old/source"
  # Not optimised: what it stores and says is the same, and it takes a third of the time.
  cmake -S "$old/source" -B "$old/build" -G Ninja -DSTATUSHIVE_TESTS=OFF -DSTATUSHIVE_DASHBOARD=OFF >/dev/null
  cmake --build "$old/build" --target statushived >"$old/build.log" || { tail -n 20 "$old/build.log"; exit 1; }
fi
export STATUSHIVE_RELEASED_BIN_DIR=${STATUSHIVE_RELEASED_BIN_DIR:-$PWD/$old/build/bin}
export STATUSHIVE_BIN_DIR=${STATUSHIVE_BIN_DIR:-$PWD/build/release/bin}
scripts/offline.sh node tests/integration/npm/release/upgrade.mjs
