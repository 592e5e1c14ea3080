#!/usr/bin/env bash
# What takes too long for scripts/test.sh, optimised: 200 seeds of each simulation, or as many as the first argument
# says; 20 rounds of faults on real nodes, or as many as the second says; and every source compiled by itself.
# SIM_SEED in the environment replays one seed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install_packages.sh build backport test bench
scripts/install_npm.sh
cmake --preset bench >/dev/null
cmake --build --preset bench --target sim_test integration_test statushived statushivectl
STATUSHIVE_SEEDS=${1:-200} build/release/tests/sim_test --log_level=message
STATUSHIVE_BIN_DIR=$PWD/build/release/bin STATUSHIVE_FAULT_ROUNDS=${2:-20} \
  build/release/tests/integration_test --run_test=cluster_faults_test --log_level=message
STATUSHIVE_BIN_DIR=$PWD/build/release/bin STATUSHIVE_FAULT_ROUNDS=${2:-20} STATUSHIVE_FAULT_MONITORS=500 \
  node tests/integration/npm/notifications/faults.mjs
# Headers stand alone, and no source needs what another includes.
cmake --preset work -B build/apart -DSTATUSHIVE_UNITY=OFF >/dev/null
cmake --build build/apart --target all all_verify_interface_header_sets
