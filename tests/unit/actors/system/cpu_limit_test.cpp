#include "actors/system/cpu_limit.hpp"

#include <filesystem>
#include <fstream>
#include <thread>

#include <boost/test/unit_test.hpp>
#include <sched.h>

#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(cpu_limit_test)

namespace {

using namespace statushive;

struct fixture {
  tests::temporary_directory root;

  void write(const std::string& name, const std::string& content) const {
    const std::filesystem::path path = root / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << content << '\n';
  }
  void mount_v2(const std::string& group) const {
    write("proc/self/cgroup", "0::" + group);
    write("proc/self/mountinfo",
          "22 1 0:21 / /proc rw - proc proc rw\n"
          "30 22 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate");
  }
  /// 0 for none.
  [[nodiscard]] unsigned quota() const { return actors::cgroup_cpu_quota(root.path()).value_or(0); }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_quota_is_rounded_up_and_anything_else_is_no_limit, fixture) {
  BOOST_TEST(quota() == 0U);
  mount_v2("/");
  const std::pair<const char*, unsigned> cases[] = {{"200000 100000", 2},
                                                    {"250000 100000", 3},
                                                    {"10000 100000", 1},
                                                    {"max 100000", 0},
                                                    {"100000 0", 0},
                                                    {"100000", 0},
                                                    {"", 0}};
  for (const auto& [text, cpus] : cases) {
    write("sys/fs/cgroup/cpu.max", text);
    BOOST_TEST(quota() == cpus, text);
  }
}

// Sources: golang/go 81180, ninja-build/ninja 2805.
BOOST_FIXTURE_TEST_CASE(the_lowest_quota_of_a_group_and_its_parents_counts, fixture) {
  mount_v2("/pods/pod:1/container");
  write("sys/fs/cgroup/pods/cpu.max", "800000 100000");
  write("sys/fs/cgroup/pods/pod:1/cpu.max", "300000 100000");
  write("sys/fs/cgroup/pods/other/cpu.max", "100000 100000");
  BOOST_TEST(quota() == 3U);
  write("sys/fs/cgroup/pods/pod:1/container/cpu.max", "100000 50000");
  BOOST_TEST(quota() == 2U);
}

// Source: uber-go/automaxprocs 66.
BOOST_FIXTURE_TEST_CASE(cgroup_v1_is_read_below_the_group_that_is_mounted, fixture) {
  write("proc/self/cgroup", "5:cpuset:/elsewhere\n4:cpu,cpuacct:/task/box/inner\n0::/");
  write("proc/self/mountinfo",
        "31 30 0:27 /task /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset\n"
        "32 30 0:28 /task /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct");
  const auto limit = [&](const std::string& group, const char* quota_us) {
    write("sys/fs/cgroup/cpu,cpuacct" + group + "/cpu.cfs_quota_us", quota_us);
    write("sys/fs/cgroup/cpu,cpuacct" + group + "/cpu.cfs_period_us", "100000");
  };
  limit("/box/inner", "-1");
  BOOST_TEST(quota() == 0U);
  limit("", "400000");
  BOOST_TEST(quota() == 4U);
  limit("/box", "150000");
  BOOST_TEST(quota() == 2U);
}

BOOST_AUTO_TEST_CASE(a_thread_that_is_bound_to_one_cpu_has_one) {
  unsigned cpus = 0;
  std::thread([&] {
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(static_cast<size_t>(::sched_getcpu()), &one);
    if (::sched_setaffinity(0, sizeof one, &one) == 0) cpus = actors::usable_cpus();
  }).join();
  BOOST_TEST(cpus == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
