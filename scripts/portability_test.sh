#!/usr/bin/env bash
# Tries the source on a system that this machine is not. Needs root, and a Debian 12 on amd64.
#   portability_test.sh debian-13   in a bare Debian 13: quickstart.sh serves, and test.sh passes on the commit HEAD
#   portability_test.sh arm64       builds the node for arm64 and runs it under qemu, with the 16 KiB pages of a Raspberry Pi 5
# In both, a data directory moves from this machine's build to the other and back. STATUSHIVE_BIN_DIR names ready
# binaries for this machine, which are then not built.
set -euo pipefail
[ -z "${STATUSHIVE_BIN_DIR:-}" ] || STATUSHIVE_BIN_DIR=$(realpath "$STATUSHIVE_BIN_DIR")
cd "$(dirname "${BASH_SOURCE[0]}")/.."
system=${1:-}
[[ $system =~ ^(debian-13|arm64)$ ]] || { echo "usage: portability_test.sh debian-13|arm64" >&2; exit 2; }
scripts/install_packages.sh build backport portability-test
scripts/install_npm.sh dashboard >/dev/null
[ -n "${STATUSHIVE_BIN_DIR:-}" ] || scripts/build.sh
work=$PWD/build/portability/$system
root=$work/root
mkdir -p "$work"
# shellcheck disable=SC2016
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Codename: bookworm' | sed -n 1p)

# move_data COMMAND...: the command starts the other system's node.
move_data() {
  echo "== a data directory moves to $system and back"
  mkdir -p "$work/bin"
  printf '#!/usr/bin/env bash\nexec %s "$@"\n' "$(printf '%q ' "$@")" >"$work/bin/statushived"
  chmod +x "$work/bin/statushived"
  STATUSHIVE_BIN_DIR=${STATUSHIVE_BIN_DIR:-$PWD/build/release/bin} STATUSHIVE_OTHER_BIN_DIR=$work/bin \
    scripts/offline.sh node tests/integration/npm/release/other_build.mjs
}

# inside COMMAND...: runs it in the clone in the root. Below a chroot, the tests could not make user namespaces.
inside() {
  # shellcheck disable=SC2016
  unshare --mount --propagation private bash -ec '
    mount --bind "$0" "$0"
    cd "$0"
    mount -t proc proc proc; mount --rbind /sys sys; mount --rbind /dev dev
    pivot_root . mnt; umount -l /mnt
    cd /src/statushive
    exec env -i HOME=/root PATH=/usr/sbin:/usr/bin "$@"' "$root" "$@"
}

debian-13() {
  rm -rf "$root"
  mmdebstrap --quiet --variant=minbase --include=git,ca-certificates trixie "$root" "$mirror"
  git clone --quiet . "$root/src/statushive"
  # It trusts what this machine trusts, such as the certificate of a proxy.
  cp -r /usr/local/share/ca-certificates "$root/usr/local/share"
  inside update-ca-certificates >/dev/null 2>&1

  echo "== quickstart.sh"
  # shellcheck disable=SC2016
  inside bash -ec '
    scripts/quickstart.sh --port 0 >quickstart.out &
    quickstart=$!
    until address=$(grep -Po "StatusHive runs on \Khttp://\S+" quickstart.out); do kill -0 $quickstart; sleep 1; done
    code=0
    curl --fail --silent --show-error --header "Accept: text/html" "$address/readyz" "$address/" >/dev/null || code=$?
    kill -TERM $quickstart
    wait $quickstart
    rm quickstart.out
    exit $code'
  local libraries=$root/usr/lib/x86_64-linux-gnu
  move_data "$libraries/ld-linux-x86-64.so.2" --library-path "$libraries" "$root/src/statushive/build/release/bin/statushived"
  echo "== test.sh"
  inside scripts/test.sh
}

arm64() {
  if [ ! -d "$root" ]; then
    local libraries
    libraries=$(scripts/list_packages.sh build | grep -e '-dev$' | paste -sd,)
    rm -rf "$root.new"
    mmdebstrap --quiet --variant=extract --arch=arm64 --skip=check/qemu \
      --include="libstdc++-12-dev,libraft-dev/bookworm-backports,$libraries" bookworm "$root.new" \
      "deb $mirror bookworm main" "deb $mirror bookworm-backports main"
    # Absolute paths would lead out of the root.
    find "$root.new" -type l -lname '/*' | while read -r link; do
      ln -sfnr "$root.new$(readlink "$link")" "$link"
    done
    sed -i "s,\"/usr,\"$root/usr," "$root.new"/usr/lib/aarch64-linux-gnu/cmake/Snappy/SnappyTargets*.cmake
    mv "$root.new" "$root"
  fi
  echo "== building for arm64"
  export STATUSHIVE_SYSROOT=$root
  cmake --preset release -B "$work/build" --toolchain cmake/aarch64.cmake --no-warn-unused-cli >/dev/null
  cmake --build "$work/build" --target statushived >"$work/build.log" || { tail -n 20 "$work/build.log"; exit 1; }
  move_data qemu-aarch64 -p 16384 -L "$root" "$work/build/bin/statushived"
}

"$system"
