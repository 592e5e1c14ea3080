# shellcheck shell=bash disable=SC2154
# A stand-in for a container engine, for scripts/deployment_test.sh. Sourced in namespaces of the test's own, with the
# image's files in $work/root. Each container has its own address, a read-only root and no capabilities.
# A container is described by $work/NAME.json:
#   {"host": DNS name, "user": "UID:GID", "args": [...], "env": {...}, "sysctls": {...},
#    "mounts": [{"source": folder below $work/volumes, "target": path, "mode": "ro" or "rw"}]}
. tests/packaging/main_job.sh
declare -A process_of address_of
started=1
chroot=$(command -v chroot)
read -ra image_environment < <(sed -n 's/^ENV //p' Dockerfile | tail -n 1)

mount -t tmpfs tmpfs /run
ip link set lo up
ip link add name switch type bridge
ip address add 10.77.0.1/24 dev switch
ip link set switch up
mkdir -p "$work"/root/{dev,proc} "$work/volumes"
: >"$work/root/etc/hosts"

# exec_in_root NAME PROGRAM ARGUMENT...: replaces this shell. The words of `enter` lead into the container's namespaces.
exec_in_root() {
  local environment
  mapfile -t environment < <(jq -r '.env | to_entries[] | "\(.key)=\(.value)"' "$work/$1.json")
  exec "${enter[@]}" env -i "${image_environment[@]}" "${environment[@]}" \
    "$chroot" --userspec="$(jq -r .user "$work/$1.json")" "$work/root" "${@:2}"
}

# start NAME: starts the container at a new address. Its name resolves only from then on.
start() {
  local name=$1 spec=$work/$1.json network=net$((++started)) host args
  host=$(jq -r .host "$spec")
  address_of[$name]=10.77.0.$started
  ip netns add $network
  ip link add $network master switch up type veth peer name eth0 netns $network
  ip -n $network address add "${address_of[$name]}/24" dev eth0
  ip -n $network link set eth0 up
  ip -n $network link set lo up
  jq -r '.sysctls | to_entries[] | "\(.key)=\(.value)"' "$spec" | ip netns exec $network xargs -r -d '\n' sysctl -qw
  sed -i "/ $host\$/d" "$work/root/etc/hosts"
  echo "${address_of[$name]} $host" >>"$work/root/etc/hosts"
  jq -r '.mounts[] | "\(.source) \(.target) \(.mode)"' "$spec" >"$work/$name.mounts"
  mapfile -t args < <(jq -r '.args[]' "$spec")
  # shellcheck disable=SC2016
  local enter=(ip netns exec "$network" bash -ec '
    root=$1/root
    mount --bind "$root" "$root"
    while read -r source target mode; do
      mkdir -p "$root$target"
      mount --bind -o "$mode" "$1/volumes/$source" "$root$target"
    done <"$1/$2.mounts"
    mount --bind /dev "$root/dev"
    mount --bind /proc "$root/proc"
    mount -o remount,bind,ro "$root"
    exec "${@:3}"' - "$work" "$name")
  exec_in_root "$name" /usr/bin/statushived "${args[@]}" >>"$work/$name.log" 2>&1 &
  process_of[$name]=$!
  # Nothing may enter the container while its mounts are being made.
  within 20 has_begun $!
}
has_begun() { [ ! -e "/proc/$1" ] || grep -qx statushived "/proc/$1/comm"; }

# stop NAME...: fails unless each exits with code 0.
stop() {
  local name
  for name in "$@"; do kill -TERM "${process_of[$name]}"; done
  for name in "$@"; do wait "${process_of[$name]}"; done
}

# ctl_at NAME ARGUMENT...: as `docker exec NAME statushivectl --local ARGUMENT...`.
ctl_at() (
  enter=(nsenter --net --mount --target "${process_of[$1]}")
  exec_in_root "$1" /usr/bin/statushivectl --local "${@:2}"
)

has_members() { [ "$(ctl_at "$1" member list | tail -n +2 | wc -l)" = "$2" ] && ctl_at "$1" cluster health; }

# are_one_cluster NAME...: waits until each of them sees exactly that many members, and is healthy.
are_one_cluster() {
  local name begun=$SECONDS
  for name in "$@"; do within $((begun + 30 - SECONDS)) has_members "$name" $#; done
  echo "healthy after $((SECONDS - begun)) s: $*"
}
