#!/usr/bin/env bash
# install_npm.sh [dashboard] [tests]: installs npm packages below build/, never into the source tree; without an
# argument both sets. Does nothing when they are there already.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
command -v npm >/dev/null || scripts/install_packages.sh npm
# npm trusts what the machine trusts, such as the certificate of a proxy.
machine_trust=/etc/ssl/certs/ca-certificates.crt
if [ -z "${NODE_EXTRA_CA_CERTS:-}" ] && [ -r "$machine_trust" ]; then export NODE_EXTRA_CA_CERTS=$machine_trust; fi

install() {
  local source=$1 target=$2
  if cmp -s "$source/package-lock.json" "$target/installed-lock.json"; then return; fi
  mkdir -p "$target"
  cp "$source/package.json" "$source/package-lock.json" "$source/.npmrc" "$target"
  (cd "$target" && npm ci --ignore-scripts --loglevel=error)
  cp "$source/package-lock.json" "$target/installed-lock.json"
}
[ $# -gt 0 ] || set -- dashboard tests
for wanted in "$@"; do
  case $wanted in
    dashboard) install rest/dashboard build/npm-dashboard ;;
    tests) install tests/integration/npm build/npm ;;
    *) echo "usage: install_npm.sh [dashboard] [tests]" >&2; exit 2 ;;
  esac
done
