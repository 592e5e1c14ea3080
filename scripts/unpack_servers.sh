#!/usr/bin/env bash
# Unpacks the group `server` of scripts/packages.txt into build/servers, with the libraries that this machine lacks.
# Installed, they would start with the machine, an SSH server among them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
wanted=$(scripts/list_packages.sh server)
[ "$(cat build/servers/unpacked 2>/dev/null)" != "$wanted" ] || exit 0
rm -rf build/servers
mkdir -p build/servers
cd build/servers
download() {
  # shellcheck disable=SC2046,SC2086
  apt-get -qq -o APT::Sandbox::User=root download $wanted \
    $(apt-get -s --no-install-recommends install $wanted | awk '$1 == "Inst" && $2 ~ /^lib/ && $3 !~ /^\[/ { print $2 }')
}
download || { apt-get -qq update && download; }
for package in *.deb; do dpkg-deb -x "$package" .; done
rm -rf ./*.deb usr/share/{doc,locale,man} usr/lib/postgresql/*/lib/bitcode
echo "$wanted" >unpacked
