#!/usr/bin/env bash
# list_packages.sh GROUP...: prints the packages that scripts/packages.txt lists for these groups on this release of
# Debian, one per line. Fails on any other system.
set -euo pipefail
# shellcheck source=/dev/null
. /etc/os-release
case ${VERSION_CODENAME:-} in
  bookworm | trixie) ;;
  *) echo "error: the packages are known for Debian 12 and 13, not for ${PRETTY_NAME:-this system}" >&2; exit 1 ;;
esac
for group in "$@"; do
  awk -v group="$group" -v release="$VERSION_CODENAME" '
    !/^#/ && $2 == group && (NF == 2 || $3 == release) { print $1; found = 1 }
    END { if (!found) { print "error: scripts/packages.txt has no group " group > "/dev/stderr"; exit 2 } }
  ' "$(dirname "${BASH_SOURCE[0]}")/packages.txt"
done
