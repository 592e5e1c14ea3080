#pragma once

#include <optional>
#include <string>

namespace statushive::actors {

/// The lowest CPU quota of this process's control group and of its visible parents, in whole CPUs
/// and rounded up; nothing if there is none, or if it cannot be read. Knows cgroup v2 (`cpu.max`)
/// and v1 (`cpu.cfs_quota_us`). `root` is put before every path; tests use it.
[[nodiscard]] std::optional<unsigned> cgroup_cpu_quota(const std::string& root = {});

/// How many CPUs this process can keep busy, by its affinity and its quota. At least 1.
[[nodiscard]] unsigned usable_cpus();

}  // namespace statushive::actors
