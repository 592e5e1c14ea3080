#!/usr/bin/env bash
# scripts/release.sh with stand-ins for docker, gh, helm and objdump.
# shellcheck disable=SC2016,SC2317
set -euo pipefail
# shellcheck source=tests/packaging/stand_ins.sh
. "$(dirname "${BASH_SOURCE[0]}")/stand_ins.sh"

set_up() {
  mkdir packaging tests
  cp -r "$sources/packaging/helm" packaging
  cp -r "$sources/tests/packaging" tests
  echo 'project(statushive VERSION 1.2.3 LANGUAGES C CXX)' >CMakeLists.txt
  export PATH=$bin:$PATH GITHUB_REPOSITORY=Acme/StatusHive GITHUB_REF_NAME=v1.2.3 GITHUB_ACTOR=ada GH_TOKEN=hunter2
  stand_in "$bin/dpkg" 'echo arm64'
  stand_in "$bin/gh" '[ "$2" != view ]'
  stand_in "$bin/helm" 'cp "$2/values.yaml" "$8/statushive-1.2.3.tgz"'
  needs GLIBC_2.34
  mkdir -p made/top/{bin,lib}
  touch made/top/{bin/statushived,lib/libz.so} made/statushive{_1.2.3.deb,-1.2.3.cdx.json}
  tar -C made -cf made/statushive-1.2.3-linux-aarch64.tar.zst top
  docker_with ''
}
docker_with() {
  stand_in "$bin/docker" 'case "$*" in '"$1"'
    *--output*) while [ "$1" != --output ]; do shift; done; cp -r made "$2" ;;
    *"monitor list") printf "Itself up 1s\nMachine up 5s\n" ;;
  esac'
}
needs() { stand_in "$bin/objdump" "printf 'Version References:\n  required from libc.so.6:\n    0x069691b4 0x00 02 $1\n'"; }

test_a_tag_that_differs_from_the_version_is_refused() {
  GITHUB_REF_NAME=v1.2.4 exits_with 1 scripts/release.sh draft
  contains "$output" v1.2.4 1.2.3
  lacks "$calls" gh
  exits_with 0 scripts/release.sh draft
  contains "$calls" '[create] [v1.2.3] [--draft]'
}
test_a_build_uploads_both_packages_the_archive_and_the_image() {
  exits_with 0 scripts/release.sh build
  contains "$calls" '[push] [ghcr.io/acme/statushive:1.2.3-arm64]' 1.2.3_debian{12,13}_arm64.deb linux-aarch64.tar.zst
  lacks "$calls" hunter2
}
test_an_image_that_does_not_work_is_not_pushed() {
  docker_with '*"monitor create"*) exit 4 ;;'
  exits_with 4 scripts/release.sh build
  lacks "$calls" '[push]'
}
test_an_archive_that_needs_newer_libraries_is_not_released() {
  for need in GLIBC_2.35 GLIBC_2.100 GLIBC_ABI_DT_RELR GLIBCXX_3.4.31 CXXABI_1.3.15; do
    needs $need
    exits_with 1 scripts/release.sh build
    contains "$output" "bin/statushived needs $need"
  done
  lacks "$calls" '[upload]'
  needs GLIBC_2.4
  exits_with 0 scripts/release.sh build
}
test_the_image_is_named_only_after_it_is_published() {
  docker_with '*imagetools*) exit 1 ;;'
  exits_with 1 scripts/release.sh publish
  lacks "$calls" 'gh [release]'
  docker_with ''
  exits_with 0 scripts/release.sh publish
  contains "$calls" '[ghcr.io/acme/statushive:1.2.3-amd64] [ghcr.io/acme/statushive:1.2.3-arm64]' '[--draft=false]'
  contains build/release-files/upload/statushive-1.2.3.tgz 'repository: ghcr.io/acme/statushive'
  contains build/release-files/upload/SHA256SUMS statushive-1.2.3.tgz
}

run_tests
