#!/usr/bin/env bash
# symbol_versions.sh FILE...: fails if a program or library needs a newer C or C++ library than the archive promises:
# glibc 2.34, and the libstdc++ and libgcc of GCC 12, which Ubuntu 22.04 has.
# The versions of GCC 12 are from libstdc++'s manual, "ABI Policy and Guidelines".
set -euo pipefail
declare -A newest=([GLIBC]=2.34 [GLIBCXX]=3.4.30 [CXXABI]=1.3.13 [GCC]=12.0.0)
code=0
for file in "$@"; do
  needs=$(objdump -p "$file" | sed -n '/^Version References:/,$p')
  while read -r need; do
    limit=${newest[${need%%_*}]}
    # A name without a number, such as GLIBC_ABI_DT_RELR, sorts last and so fails too.
    [ "$(printf '%s\n' "${need#*_}" "$limit" | sort -V | tail -n 1)" != "$limit" ] || continue
    echo "$file needs $need, which is newer than $limit: $(objdump -T "$file" | awk -v need="($need)" 'NF > 1 && $(NF - 1) == need { print $NF }' | xargs)"
    code=1
  done < <(grep -oE '\b(GLIBC|GLIBCXX|CXXABI|GCC)_[0-9A-Z_.]+' <<<"$needs" | grep -v '^CXXABI_TM_')
done
exit $code
