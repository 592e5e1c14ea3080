#!/usr/bin/env bash
# test_in_container.sh docker|podman [ARGUMENT...]: runs test.sh in a Debian container. Called by test.sh on other systems.
# The sources are mounted read-only. The build stays in the volume statushive-test-build between runs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/platform.sh
platform=$1
shift

build_image localhost/statushive-test --target test
# An engine cannot create a mount point inside a read-only mount.
mkdir -p build
options=(--rm --init --shm-size 1g --volume "$PWD:/src:ro" --volume statushive-test-build:/src/build)
# The tests make network and mount namespaces of their own, and LeakSanitizer uses ptrace.
options+=(--cap-add SYS_ADMIN --cap-add NET_ADMIN --cap-add NET_RAW --cap-add SYS_PTRACE --security-opt apparmor=unconfined)
# With SELinux, the alternative would be to relabel the user's files.
options+=(--security-opt label=disable)
pass_variables
if [ -t 0 ] && [ -t 1 ]; then options+=(--interactive --tty); fi
# The jobs are counted inside, where a virtual machine may have much less memory than this one.
# shellcheck disable=SC2016
exec "$platform" run "${options[@]}" localhost/statushive-test \
  sh -c 'CMAKE_BUILD_PARALLEL_LEVEL=$(scripts/build_jobs.sh) exec "$@"' - scripts/test.sh "$@"
