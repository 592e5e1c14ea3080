#!/usr/bin/env bash
# deployment_test.sh [compose] [chart]: runs what the compose files and the Helm chart describe, as processes, until they
# form a healthy cluster. The chart is installed against a real kube-apiserver. Needs root, but no container engine.
# STATUSHIVE_BIN_DIR names ready programs; otherwise it builds them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[ $# -gt 0 ] || set -- compose chart
fail() { echo "error: $*" >&2; exit 1; }
hint='conda-forge has them all: docker-compose kubernetes-helm kubernetes-client kubernetes-server etcd'
for part in "$@"; do
  case $part in
    compose) docker-compose version 2>/dev/null | grep '^Docker Compose version' >/dev/null ||
      fail "docker-compose 2 or newer is not on the PATH; $hint" ;;
    chart) for program in helm kubectl kube-apiserver kube-controller-manager etcd; do
      command -v $program >/dev/null || fail "$program is not on the PATH; $hint"
    done ;;
    *) echo "usage: deployment_test.sh [compose] [chart]" >&2; exit 2 ;;
  esac
done
[ "$(id -u)" = 0 ] || fail "deployment_test.sh needs root: run it with sudo"
scripts/install_packages.sh deployment-test
[ -n "${STATUSHIVE_BIN_DIR:-}" ] || scripts/build.sh

for part in "$@"; do
  work=$PWD/build/deployment-test/$part
  rm -rf "$work"
  packaging/container/lay_out.sh "${STATUSHIVE_BIN_DIR:-build/release/bin}" "$work"
  echo "== $part"
  # No port of this machine is opened, and every process ends with the test.
  unshare --net --mount --pid --fork --kill-child --mount-proc "tests/packaging/$part.sh" "$work" ||
    { tail -n 15 "$work"/*.log || true; fail "$part failed; the logs are in $work"; }
done
echo "all passed"
