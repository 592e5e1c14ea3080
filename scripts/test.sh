#!/usr/bin/env bash
# Installs what is missing, builds `dev`, checks the layers, lints what is new and runs every test.
# With arguments, only the tests that they choose for ctest: scripts/test.sh -L unit
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/platform.sh
choose_platform
[ "$platform" = native ] || exec scripts/test_in_container.sh "$platform" "$@"

took=()
trap 'printf "%s\n" "== what took how long" "${took[@]}"' EXIT
# part NAME COMMAND...: runs one part and notes how long it took.
part() {
  local name=$1 start=$SECONDS code=0
  shift
  echo "== $name"
  "$@" || code=$?
  took+=("$(printf '%5d s  %s' $((SECONDS - start)) "$name")")
  return "$code"
}

install() {
  scripts/install_packages.sh build backport test && scripts/install_npm.sh dashboard tests && scripts/unpack_servers.sh
}
part "packages" install
part "configuring" cmake --preset dev
part "building with ASan and UBSan" cmake --build --preset dev

jobs=$((2 * $(nproc)))
if [ $# -gt 0 ]; then
  part "tests" scripts/offline.sh ctest --preset dev -j "$jobs" "$@"
  exit
fi

# What looks at no clock gets the time that the other tests leave while they wait, and never theirs.
chrt --idle 0 ctest --test-dir build/dev/tests/sim --output-on-failure --no-tests=error -j "$jobs" \
  >build/dev/simulations.log 2>&1 &
simulations=$!
chrt --idle 0 sh -c 'cmake --build --preset dev --target layer_checks all_verify_interface_header_sets &&
                     scripts/lint.sh' >build/dev/layers-and-lint.log 2>&1 &
layers_and_lint=$!
# finish PROCESS LOG
finish() {
  local code=0
  wait "$1" || code=$?
  grep -v '^\[' "$2" || true
  return "$code"
}

failed=0
part "tests" scripts/offline.sh ctest --preset dev -j "$jobs" -LE sim || failed=$?
part "the rest of the simulations" finish "$simulations" build/dev/simulations.log || failed=$?
part "the rest of layers and lint" finish "$layers_and_lint" build/dev/layers-and-lint.log || failed=$?
exit "$failed"
