#!/usr/bin/env bash
# From a fresh clone to a running node in the foreground: natively on Debian 12 and 13, elsewhere in a container.
# This file runs on macOS too, so it keeps to bash 3.2 and POSIX programs.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

port=8080
data_dir=
start=yes
usage() {
  cat <<'TEXT'
usage: scripts/quickstart.sh [--port N] [--data-dir DIR] [--no-start | --demo]
  --port N         port of the API on 127.0.0.1 (default 8080)
  --data-dir DIR   where the node keeps its data between runs (default ./data in the repository,
                   or the volume statushive in a container)
  --no-start       install and build only
  --demo           three nodes on this machine, on the ports N to N+2, with data in DIR/demo
                   (in containers: needs Compose, and keeps the data in volumes)
It builds natively on Debian 12 and 13, and with Docker or Podman on other systems.
STATUSHIVE_ENGINE=docker or podman chooses that engine on any system.
TEXT
}
say() { printf '%s\n' "$*" >&2; }
refuse() { say "error: $*"; usage >&2; exit 2; }
while [ $# -gt 0 ]; do
  case $1 in
    --port) [ $# -ge 2 ] || refuse "--port needs a number"; port=$2; shift 2 ;;
    --data-dir) [ -n "${2:-}" ] || refuse "--data-dir needs a directory"; data_dir=$2; shift 2 ;;
    --no-start) start=no; shift ;;
    --demo) start=demo; shift ;;
    --help|-h) usage; exit 0 ;;
    *) refuse "unknown option $1" ;;
  esac
done
[[ $port =~ ^[[:space:]]*([0-9]{1,5})[[:space:]]*$ && $((10#${BASH_REMATCH[1]})) -le 65535 ]] ||
  refuse "--port $port: 0 to 65535 is allowed"
port=$((10#${BASH_REMATCH[1]}))
[[ $start != demo || ($port -ge 1 && $port -le 65533) ]] || refuse "--port $port: with --demo, 1 to 65533 is allowed"
case $data_dir in '' | /*) ;; *) data_dir=$PWD/${data_dir#./} ;; esac
cd "$here"

is_ready() { grep -q '^statushived ready' "$ready"; }
# start_node COMMAND...: starts the node, and returns with its `address` when it serves. The caller defines stop_node.
start_node() {
  ready=$(mktemp)
  # In a process group of its own, so that Ctrl-C reaches the node once: through stop_node.
  set -m
  "$@" >"$ready" </dev/null &
  node=$!
  set +m
  trap 'was_interrupted=yes; stop_node' INT TERM HUP
  while kill -0 "$node" 2>/dev/null && ! is_ready; do sleep 0.1 || true; done
  is_ready || wait_for_node
  address=127.0.0.1:$(sed -nE 's/^statushived ready http=[^ ]*:([0-9]+) .*/\1/p' "$ready")
}
# Waits for the node's end, also when a signal cuts a wait short, and exits with its exit code.
wait_for_node() {
  local code
  while :; do
    code=0 was_interrupted=no
    wait "$node" || code=$?
    [ $was_interrupted = yes ] || break
  done
  rm -f "$ready"
  exit "$code"
}

. scripts/platform.sh
choose_platform
if [ "$platform" = native ]; then
  . scripts/quickstart_native.sh
else
  . scripts/quickstart_container.sh
fi
