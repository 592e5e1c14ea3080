#include "actors/system/cpu_limit.hpp"

// The formats are those of cgroups(7) and proc_pid_mountinfo(5), and of the kernel's
// Documentation/admin-guide/cgroup-v2.rst and Documentation/scheduler/sched-bwc.rst.

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <limits>
#include <sstream>
#include <string_view>
#include <thread>

#include <sched.h>

namespace statushive::actors {
namespace {

enum class cgroup_version : uint8_t { v1, v2 };

bool lists_cpu(const std::string& names) {
  return (',' + names + ',').find(",cpu,") != std::string::npos;
}

/// From lines such as `0::/a/b` and `4:cpu,cpuacct:/a/b`.
std::optional<std::string> own_cgroup(const std::string& root, cgroup_version version) {
  std::ifstream file(root + "/proc/self/cgroup");
  std::string number;
  std::string controllers;
  std::string path;
  while (std::getline(file, number, ':') && std::getline(file, controllers, ':') &&
         std::getline(file, path)) {
    if (version == cgroup_version::v2 ? controllers.empty() : lists_cpu(controllers)) return path;
  }
  return std::nullopt;
}

/// No limit is `max` in v2 and -1 in v1.
std::optional<unsigned> quota_in(const std::string& folder, cgroup_version version) {
  int64_t quota = 0;
  int64_t period = 0;
  if (version == cgroup_version::v2) {
    std::ifstream(folder + "/cpu.max") >> quota >> period;
  } else {
    std::ifstream(folder + "/cpu.cfs_quota_us") >> quota;
    std::ifstream(folder + "/cpu.cfs_period_us") >> period;
  }
  if (quota <= 0 || period <= 0) return std::nullopt;
  return static_cast<unsigned>(
      std::min<int64_t>(((quota - 1) / period) + 1, std::numeric_limits<unsigned>::max()));
}

std::optional<unsigned> lower_of(std::optional<unsigned> one, std::optional<unsigned> other) {
  if (one && other) return std::min(*one, *other);
  return one ? one : other;
}

/// Of the mount that a line of mountinfo describes.
std::optional<unsigned> quota_of_mount(const std::string& root, const std::string& line) {
  const auto separator = line.find(" - ");
  if (separator == std::string::npos) return std::nullopt;
  std::string unused;
  std::string top;
  std::string mount_point;
  std::string type;
  std::string options;
  std::istringstream(line) >> unused >> unused >> unused >> top >> mount_point;
  std::istringstream(line.substr(separator + 3)) >> type >> unused >> options;
  if (type != "cgroup2" && (type != "cgroup" || !lists_cpu(options))) return std::nullopt;
  const auto version = type == "cgroup2" ? cgroup_version::v2 : cgroup_version::v1;

  // A container without a cgroup namespace has its own group mounted as the top.
  auto path = own_cgroup(root, version).value_or("/");
  if (top == "/") top.clear();
  const bool is_visible = (path + '/').starts_with(top + '/') && !path.starts_with("/..");
  path = is_visible ? path.substr(top.size()) : std::string();

  const auto mounted = root + mount_point;
  auto lowest = quota_in(mounted, version);
  for (; path.size() > 1; path.erase(path.rfind('/')))
    lowest = lower_of(lowest, quota_in(mounted + path, version));
  return lowest;
}

}  // namespace

std::optional<unsigned> cgroup_cpu_quota(const std::string& root) {
  std::optional<unsigned> lowest;
  std::ifstream mounts(root + "/proc/self/mountinfo");
  for (std::string line; std::getline(mounts, line);)
    lowest = lower_of(lowest, quota_of_mount(root, line));
  return lowest;
}

unsigned usable_cpus() {
  auto cpus = std::thread::hardware_concurrency();
  if (cpu_set_t allowed; ::sched_getaffinity(0, sizeof allowed, &allowed) == 0)
    cpus = static_cast<unsigned>(CPU_COUNT(&allowed));
  return std::max(1U, std::min(cpus, cgroup_cpu_quota().value_or(cpus)));
}

}  // namespace statushive::actors
