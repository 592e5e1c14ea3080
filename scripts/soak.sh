#!/usr/bin/env bash
# What takes too long for scripts/test.sh, optimised: 200 seeds of each simulation, or as many as the first argument
# says; 20 rounds of faults on real nodes, or as many as the second says; the black-box fault test, which needs root;
# the repeats; and every source compiled by itself. SIM_SEED in the environment replays one seed.
# `soak.sh repeats [CTEST OPTIONS]` runs only the repeats: those tests of test.sh that know more seeds, or more themes
# and widths, with all of them and with the sanitizers.
# `soak.sh faults [OPTIONS]` runs only the fault test; --help lists its options. If STATUSHIVE_BIN_DIR names ready
# binaries, it builds nothing.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

fault_test() {
  "$root/scripts/install_packages.sh" fault-test
  command -v node >/dev/null || "$root/scripts/install_packages.sh" npm
  node "$root/tests/integration/npm/faults/run.mjs" --output "$root/build/faults" "$@"
}

repeats() { STATUSHIVE_REPEATS=1 "$root/scripts/test.sh" -L repeats "$@"; }

if [ "${1:-}" = repeats ]; then
  shift
  repeats "$@"
  exit
fi
if [ "${1:-}" = faults ]; then
  shift
  if [ -z "${STATUSHIVE_BIN_DIR:-}" ] && [ "${1:-}" != --help ]; then "$root/scripts/build.sh"; fi
  STATUSHIVE_BIN_DIR=${STATUSHIVE_BIN_DIR:-$root/build/release/bin} fault_test "$@"
  exit
fi

cd "$root"
scripts/install_packages.sh build backport test bench
scripts/install_npm.sh
cmake --preset bench >/dev/null
cmake --build --preset bench --target sim_test integration_test statushived statushivectl
STATUSHIVE_SEEDS=${1:-200} build/release/tests/sim_test --log_level=message
STATUSHIVE_BIN_DIR=$PWD/build/release/bin STATUSHIVE_FAULT_ROUNDS=${2:-20} \
  build/release/tests/integration_test --run_test=cluster_faults_test --log_level=message
STATUSHIVE_BIN_DIR=$PWD/build/release/bin STATUSHIVE_FAULT_ROUNDS=${2:-20} STATUSHIVE_FAULT_MONITORS=500 \
  node tests/integration/npm/notifications/faults.mjs
STATUSHIVE_BIN_DIR=$PWD/build/release/bin fault_test
repeats
# Headers stand alone, and no source needs what another includes.
cmake --preset work -B build/apart -DSTATUSHIVE_UNITY=OFF >/dev/null
cmake --build build/apart --target all all_verify_interface_header_sets
