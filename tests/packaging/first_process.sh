#!/usr/bin/env bash
# first_process.sh ROOT USER BIN VARIABLE=VALUE...: runs the node as a container would: as process 1, without rights,
# with a network of its own, and able to write only /data.
set -euo pipefail
[ -n "${IS_APART:-}" ] || IS_APART=1 exec unshare --net --mount "$0" "$@"
root=$1 user=$2 bin=$3
shift 3
environment=("$@")
. "$(dirname "$0")/main_job.sh"
chroot=$(command -v chroot)
ctl() { nsenter --pid --mount --target "$node" env -i "${environment[@]}" "$chroot" --userspec="$user" "$root" "$bin/statushivectl" --local "$@"; }

ip link set lo up
echo "${user#*:} ${user#*:}" >/proc/sys/net/ipv4/ping_group_range
mkdir -p "$root"/{dev,proc}
mount --bind "$root" "$root"
mount --bind "$root/data" "$root/data"
mount --bind /dev "$root/dev"
mount -o remount,bind,ro "$root"
unshare --pid --fork --kill-child --mount-proc="$root/proc" env -i "${environment[@]}" "$chroot" --userspec="$user" "$root" "$bin/statushived" &
runtime=$!
trap 'kill -9 $runtime 2>/dev/null || true' EXIT
within 5 pgrep -P $runtime
node=$(pgrep -P $runtime)

watch_itself 8080
says '^NSpid:.*\s1$' cat "/proc/$node/status"
says '^CapEff:\s0+$' cat "/proc/$node/status"
says '<title>' curl -H 'Accept: text/html' http://127.0.0.1:8080/
begun=$(date +%s%3N)
kill -TERM "$node"
wait $runtime
took=$(($(date +%s%3N) - begun))
echo "stopped after $took ms"
[ $took -lt 10000 ]
