#!/usr/bin/env bash
# build_jobs.sh [ROOT]: prints how many compilers may run at a time, as the cores and the free memory allow.
# Docker Desktop and a Raspberry Pi have many cores for little memory. ROOT stands in for / in tests.
set -euo pipefail
root=${1:-}
mib_per_job=1200

free_mib=$(awk '$1 == "MemAvailable:" { print int($2 / 1024) }' "$root/proc/meminfo")
# /proc/meminfo does not show a container's limit. These files do, for control groups of version 2 and 1.
for file in "$root"/sys/fs/cgroup/{memory.max,memory/memory.limit_in_bytes}; do
  limit=$(cat "$file" 2>/dev/null || true)
  if [[ $limit =~ ^[0-9]+$ ]] && ((limit >> 20 < free_mib)); then free_mib=$((limit >> 20)); fi
done
jobs=$((free_mib / mib_per_job))
cores=$(nproc)
echo $((jobs < 1 ? 1 : jobs < cores ? jobs : cores))
