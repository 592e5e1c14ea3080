#!/usr/bin/env bash
# For daily work: builds and runs the tests of what changed since main, or of the folders that are named, without
# sanitizers. For instance: scripts/check.sh storage/store
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# The folder in tests/ that holds the tests of a file.
tests_of() {
  case $1 in
    tests/support/*|tests/golden/*) ;;
    tests/*.*) dirname "${1#tests/}" ;;
    tests/*) echo "${1#tests/}" ;;
    proto|proto/*) echo unit/proto ;;
    storage/store/notifications*) echo unit/actors/notify ;;
    storage/store*) echo unit/storage/store ;;
    storage/encoding*) echo unit/storage/encoding ;;
    storage/heartbeat*|storage/upkeep*) echo unit/storage/heartbeat ;;
    storage/backup*|storage/doctor*) echo unit/storage/backup ;;
    storage/*) echo unit/storage/database ;;
    cluster/ctl*|cluster/fetch*) echo unit/cluster/ctl ;;
    cluster/consensus*) echo unit/cluster/consensus ;;
    cluster/control*|cluster/restore*) echo unit/cluster/control ;;
    cluster/link*|cluster/exchange*) echo unit/cluster/link ;;
    cluster/placement*) echo unit/cluster/placement ;;
    cluster/replication*|cluster/reading*) echo unit/cluster/replication ;;
    cluster/*) echo unit/cluster/admission ;;
    actors/gateway/identity*) echo unit/actors/identity ;;
    actors/gateway*) echo unit/actors/gateway ;;
    actors/notify*|actors/channels*|actors/zones*) echo unit/actors/notify ;;
    actors/checks*) echo unit/actors/checks ;;
    actors/*) echo unit/actors; echo actor ;;
    rest/handlers*) echo unit/rest/api ;;
    rest/json*) printf 'unit/rest/%s\n' json api ;;
    rest/daemon*) echo unit/rest ;;
    rest/*) cut -d/ -f1-3 <<<"unit/$1" ;;
  esac
}

if [ $# = 0 ]; then
  base=HEAD
  for branch in main origin/main; do
    if git rev-parse -q --verify "$branch" >/dev/null; then base=$(git merge-base HEAD "$branch"); break; fi
  done
  mapfile -t changed < <(git diff --name-only "$base"; git ls-files --others --exclude-standard)
else
  changed=("${@%/}")
fi
# A test that starts whole nodes or simulates them takes long, so of those only the changed ones run.
targets=()
tests=()
while read -r path; do
  case $path in
    tests/integration/*_test.cpp|tests/sim/*_test.cpp)
      folder=$(basename "$(dirname "$path")")
      tests+=("$folder/$(basename "$path" _test.cpp)")
      targets+=("${folder}_test")
      [ "$folder" = sim ] || targets+=(statushived statushivectl) ;;
    rest/https*) tests+=("integration/edge/(acme|https)"); targets+=(statushived statushivectl) ;;
    actors/gateway/provider*) tests+=(integration/accounts/provider); targets+=(statushived) ;;
    rest/dashboard*) tests+=("integration/dashboard/(pure|types|screens-en)"); targets+=(statushived) ;;
    tests/integration*|tests/sim*|tests/bench*) ;;
    *)
      while read -r folder; do
        tests+=("$folder/[a-z_]+")
        targets+=("${folder//\//_}_test")
      done < <(tests_of "$path") ;;
  esac
done < <(printf '%s\n' "${changed[@]}" | grep -E '\.(cpp|hpp|proto|tsx?|css)$|^[^.]*$' | sort -u)
[ ${#tests[@]} -gt 0 ] || { echo "check: nothing changed that has tests of its own"; exit 0; }
mapfile -t targets < <(printf '%s\n' "${targets[@]}" | sort -u)
echo "== building ${targets[*]}"
scripts/install_npm.sh >/dev/null
scripts/unpack_servers.sh
cmake --preset work >/dev/null
cmake --build --preset work --target "${targets[@]}"
ctest --preset work -j "$(nproc)" -R "^($(printf '%s\n' "${tests[@]}" | sort -u | paste -sd'|'))\$"
