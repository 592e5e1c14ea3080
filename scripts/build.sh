#!/usr/bin/env bash
# build.sh [TARGET]: installs what is missing and builds the release preset, or one target of it, on Debian 12 or 13.
# It shows a percentage, and keeps the compiler's output in build/build.log. CMAKE_BUILD_PARALLEL_LEVEL sets the jobs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install_packages.sh build backport
scripts/install_npm.sh dashboard >/dev/null

log=build/build.log
mkdir -p build
fail() {
  tail -n 20 "$log" >&2
  echo "error: $1 failed, see $log" >&2
  if grep -q 'Killed signal terminated program' "$log"; then
    echo "hint: the compiler ran out of memory; give the machine, or Docker's virtual machine, at least 2 GB" >&2
  fi
  exit 1
}
# Turns ninja's [12/345] lines into one moving percentage, or a line each tenth when nobody watches a terminal.
show_progress() {
  local line percent shown=0
  while IFS= read -r line; do
    [[ $line =~ ^\[([0-9]+)/([1-9][0-9]*)\] ]] || continue
    percent=$((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
    if [ -t 2 ]; then
      printf '\r    %3d %%' "$percent"
    elif ((percent / 10 > shown)); then
      shown=$((percent / 10))
      printf '    %d %%\n' "$percent"
    fi
  done
  [ ! -t 2 ] || printf '\r           \r'
}

export CMAKE_BUILD_PARALLEL_LEVEL=${CMAKE_BUILD_PARALLEL_LEVEL:-$(scripts/build_jobs.sh)}
cmake --preset release >"$log" 2>&1 || fail configuring
cmake --build --preset release --target "${1:-all}" 2>&1 | tee -a "$log" | show_progress >&2 || fail "the build"
