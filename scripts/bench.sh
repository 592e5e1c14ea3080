#!/usr/bin/env bash
# Builds and runs the benchmarks of tests/bench and prints their figures with the machine and the date.
# What they measure is CPU per operation, which holds on a shared machine where wall time does not.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install_packages.sh build backport test bench
scripts/install_npm.sh
scripts/unpack_servers.sh
cmake --preset bench >/dev/null
cmake --build --preset bench
echo "== $(date -u +%Y-%m-%d), $(nproc) cores, $(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1), load $(cut -d' ' -f1 /proc/loadavg)"
for name in heartbeat_store_bench identity_bench check_bench http_bench stream_bench link_bench record_bench; do
  echo "== $name"
  build/release/bin/$name
done
export STATUSHIVE_BIN_DIR=$PWD/build/release/bin
echo "== api_bench"
build/release/bin/api_bench
echo "== one_node_bench"
build/release/bin/one_node_bench "$@"
echo "== notification_bench"
node tests/bench/notification_bench.mjs
for name in dashboard_bench https_bench engine_bench fleet_bench; do
  echo "== $name"
  tests/integration/npm/run.sh build/npm build/release/$name ../../bench/$name.mjs
done
echo "== cluster_bench"
build/release/bin/cluster_bench
