#!/usr/bin/env bash
# Installs what is missing, builds `dev`, checks the layers, lints what is new and runs every test.
# With arguments, only the tests that they choose for ctest: scripts/test.sh -L unit
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/platform.sh
choose_platform
[ "$platform" = native ] || exec scripts/test_in_container.sh "$platform" "$@"

took=() skipped=()
trap 'printf "%s\n" "== what took how long" "${took[@]}" "${skipped[@]/#SKIPPED:/WARNING: not tested here:}"' EXIT
# part NAME COMMAND...: runs one part and notes how long it took.
part() {
  local name=$1 start=$SECONDS code=0
  shift
  echo "== $name"
  "$@" || code=$?
  took+=("$(printf '%5d s  %s' $((SECONDS - start)) "$name")")
  return "$code"
}

# in_background COMMAND...: gives it only the time that nothing else wants. Unlike with a plain `&`, Ctrl-C ends it.
in_background() { env --default-signal=INT chrt --idle 0 "$@" & }
# finish PROCESS LOG: waits for a background command and prints its log.
finish() {
  local code=0
  wait "$1" || code=$?
  cat "$2"
  return "$code"
}
# run_tests OPTION...: CTest shows no output of a test that is skipped, so its reason is kept for the end.
run_tests() {
  local code=0
  scripts/offline.sh ctest --preset dev -j "$jobs" "$@" || code=$?
  mapfile -t -O "${#skipped[@]}" skipped < <(grep -ao 'SKIPPED: [[:print:]]*' build/dev/Testing/Temporary/LastTest.log)
  return "$code"
}
jobs=$((2 * $(nproc)))

# What only the tests need is installed during the build, unless sudo may ask for a password in the middle of it.
first=clang
[ "$(id -u)" = 0 ] || first="test"
install_for_building() { scripts/install_packages.sh build backport "$first" && scripts/install_npm.sh dashboard; }
part "packages" install_for_building
mkdir -p build
env --default-signal=INT sh -c 'scripts/install_packages.sh test && scripts/install_npm.sh tests && scripts/unpack_servers.sh' \
  >build/test-packages.log 2>&1 &
test_packages=$!
part "configuring" cmake --preset dev

if [ $# -gt 0 ]; then
  part "building with ASan and UBSan" cmake --build --preset dev
  part "the rest of the packages" finish "$test_packages" build/test-packages.log
  part "tests" run_tests "$@"
  exit
fi

part "building the programs with ASan and UBSan" cmake --build --preset dev --target integration_programs sim_test
part "the rest of the packages" finish "$test_packages" build/test-packages.log

# Integration tests mostly wait. What looks at no clock gets the time that they leave, and never theirs.
in_background cmake --build --preset dev -- --quiet
building=$!
in_background ctest --test-dir build/dev/tests/sim --output-on-failure --no-tests=error -j "$jobs" >build/dev/simulations.log 2>&1
simulations=$!
# After the build, because a build folder takes one ninja at a time, and because the unit tests wait for it.
in_background sh -c "tail --pid=$building -f /dev/null
                     cmake --build --preset dev --target layer_checks all_verify_interface_header_sets -- --quiet &&
                     scripts/lint.sh" >build/dev/layers-and-lint.log 2>&1
layers_and_lint=$!

failed=0
part "integration tests" run_tests -L integration || failed=$?
if part "the rest of the build" wait "$building"; then
  part "unit and actor tests" run_tests -LE 'integration|sim' || failed=$?
else
  failed=$?
  echo "error: the build failed, so the unit and actor tests did not run" >&2
fi
part "the rest of the simulations" finish "$simulations" build/dev/simulations.log || failed=$?
part "the rest of layers and lint" finish "$layers_and_lint" build/dev/layers-and-lint.log || failed=$?
exit "$failed"
