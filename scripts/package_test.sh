#!/usr/bin/env bash
# Makes package, archive and image, and tries each as its users would: in bare systems, the package under a real systemd.
# Needs root, and a few minutes beside the build.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install_packages.sh package-test
work=$PWD/build/package-test
mkdir -p "$work"
STATUSHIVE_PACKAGE_VERSION=0.0.1 STATUSHIVE_PACKAGE_DIR=$work/previous scripts/package.sh deb >/dev/null
scripts/package.sh
made=$PWD/build/packages
(cd "$made" && sha256sum --quiet -c SHA256SUMS)

# bare SUITE FOLDER PACKAGES: a system of only these, from this machine's mirror; kept between runs.
bare() {
  [ "$(cat "$2.packages" 2>/dev/null)" != "$3" ] || return 0
  rm -rf "$2"
  mmdebstrap --quiet --variant=minbase --include="$3" \
    "$1" "$2" "$(apt-get indextargets --format '$(REPO_URI)' 'Codename: bookworm' | head -n 1)"
  echo "$3" >"$2.packages"
}

echo "== lintian"
lintian --pedantic --fail-on error,warning,pedantic "$made"/*.deb

echo "== the service"
bare bookworm "$work/bookworm" "systemd,systemd-sysv,dbus,$(dpkg-deb -f "$made"/*.deb Depends | sed -E 's/ *(\([^)]*\)|\|[^,]*)//g; s/ //g')"
rm -rf "$work/machine"
cp -a "$work/bookworm" "$work/machine"
mkdir "$work/machine/test"
cp "$work"/previous/*.deb "$work/machine/test/previous.deb"
cp "$made"/*.deb "$work/machine/test/new.deb"
cp tests/packaging/{main_job,service}.sh "$work/machine/test"
timeout 600 systemd-nspawn --quiet --register=no --keep-unit --private-network --console=passive -D "$work/machine" -b -- \
  systemd.run=/test/service.sh systemd.run_success_action=poweroff systemd.run_failure_action=poweroff >"$work/console.log"
cat "$work/machine/test/log"
[ -e "$work/machine/test/passed" ]

echo "== the archive, on Debian 13"
bare trixie "$work/trixie" ca-certificates,tzdata
rm -rf "$work"/trixie/{opt/*,data}
tar -C "$work/trixie/opt" --strip-components=1 -xf "$made"/*.tar.zst
install -d -o 10001 -g 10001 "$work/trixie/data"
tests/packaging/first_process.sh "$work/trixie" 10001:10001 /opt/bin STATUSHIVE_DATA_DIR=/data

echo "== the image"
rm -rf "$work/image"
mkdir -p "$work/image/root"
tar -C "$work/image" -xf "$made"/*-image.tar
read -r config layers < <(node -p "const [{Config, Layers}] = require('$work/image/manifest.json'); [Config, ...Layers].join(' ')")
for layer in $layers; do tar -C "$work/image/root" --numeric-owner -xf "$work/image/$layer"; done
read -r user environment < <(node -p "const {User, Env} = require('$work/image/$config').config; [User, ...Env].join(' ')")
# shellcheck disable=SC2086
tests/packaging/first_process.sh "$work/image/root" "$user" /usr/bin $environment
docker-compose -f packaging/container/compose.yaml --profile three config --quiet

echo "== completion"
tests/packaging/completion.sh "$PWD/build/packaging/staged"
echo "all passed"
