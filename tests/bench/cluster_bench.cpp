// What a cluster of three real nodes costs, takes, and how long it needs after the loss of one.
// Usage: cluster_bench [ROUNDS]

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <numeric>
#include <thread>

#include "proto/vocabulary/time.hpp"
#include "tests/integration/nodes/nginx_server.hpp"
#include "tests/integration/nodes/test_cluster.hpp"
#include "tests/support/eventually.hpp"

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using boost::json::object;
using tests::eventually;
using tests::test_cluster;
using seconds = std::chrono::duration<double>;

constexpr size_t monitors = 60;

struct bench {
  tests::nginx_server nginx;
  test_cluster cluster{nullptr, {"--allow-target", "127.0.0.0/8", "--log-level", "warn"}};
  tests::temporary_directory directory;
  std::vector<std::string> ids;

  bench() {
    nginx.start();
    for (int i = 0; i < 3; ++i)
      cluster.add();
    cluster.await_whole();
  }

  void measure_idle();
  void add_monitors();
  void measure_writes(const std::string& connections);
  void set_timing(const char* profile);
  void measure_loss(bool of_leader, int rounds);
  void measure_drain();

  [[nodiscard]] int64_t shards_of(size_t number, size_t asked) const;
  [[nodiscard]] int most_missed(size_t asked, timestamp since) const;
  void await_balance() const;
};

void bench::measure_idle() {
  std::this_thread::sleep_for(10s);
  std::vector<std::chrono::milliseconds> before;
  for (size_t i = 0; i < cluster.size(); ++i)
    before.push_back(cluster.node(i).process().cpu_time());
  constexpr auto length = 30s;
  std::this_thread::sleep_for(length);
  std::printf("idle, without monitors:");
  for (size_t i = 0; i < cluster.size(); ++i) {
    const seconds cpu = cluster.node(i).process().cpu_time() - before[i];
    std::printf(" %.2f %%", 100 * cpu / seconds(length));
  }
  std::printf(" of a core\n");
}

void bench::add_monitors() {
  const auto api = cluster.client(0);
  while (ids.size() < monitors) {
    const auto made = api.post("/api/monitors", {{"name", "site " + std::to_string(ids.size())},
                                                 {"url", nginx.url("/")},
                                                 {"interval_seconds", 1}});
    ids.emplace_back(made.json().at("monitor").at("id").as_string().c_str());
  }
}

void bench::measure_writes(const std::string& connections) {
  const auto script = directory / "writes.lua";
  std::ofstream lua(script);
  lua << "local ids = {";
  for (const auto& id : ids)
    lua << '"' << id << "\", ";
  lua << "}\nlocal n = 0\nfunction request()\n  n = n + 1\n"
         "  return wrk.format('PUT', '/api/monitors/' .. ids[n % #ids + 1], nil,\n"
         "                    '{\"name\": \"site ' .. n .. '\"}')\nend\n";
  lua.close();
  const auto asked = cluster.leader().value_or(0) == 0 ? 1 : 0;
  const auto answer =
      tests::run({"wrk", "-t1", "-c" + connections, "-d10s", "--latency", "-s", script, "-H",
                  "Authorization: Bearer " + cluster.client(0).token(), "-H",
                  "Content-Type: application/json", cluster.node(asked).server()},
                 {}, 60s);
  std::printf("writes through a follower, %s in flight:\n%s%s\n", connections.c_str(),
              answer.output.c_str(), answer.errors.c_str());
}

void bench::set_timing(const char* profile) {
  const auto answer = cluster.client(0).put("/api/cluster/settings", object{{"timing", profile}});
  if (answer.status != 200) std::printf("timing: %s\n", answer.body.c_str());
}

int64_t bench::shards_of(size_t number, size_t asked) const {
  const auto row = cluster.member(number, asked);
  return row.empty() ? -1 : row.at("shards").to_number<int64_t>();
}

/// Of any monitor, in a row.
int bench::most_missed(size_t asked, timestamp since) const {
  int most = 0;
  const auto api = cluster.client(asked);
  for (const auto& id : ids) {
    const auto shown = api.get("/api/monitors/" + id + "/heartbeats?limit=1000").json();
    std::optional<timestamp> later;
    for (const auto& beat : shown.at("heartbeats").as_array()) {
      const auto slot = parse_time(std::string(beat.at("slot").as_string()));
      if (!slot || *slot < since) break;
      if (later) most = std::max(most, static_cast<int>((*later - *slot) / 1s) - 1);
      later = slot;
    }
  }
  return most;
}

void bench::await_balance() const {
  const auto is_balanced = [&] {
    for (size_t i = 0; i < cluster.size(); ++i) {
      if (shards_of(i, 0) < 12) return false;
    }
    return true;
  };
  if (!eventually(120s, is_balanced)) std::printf("the shards are not spread again\n");
  std::this_thread::sleep_for(5s);
}

void bench::measure_loss(bool of_leader, int rounds) {
  for (int round = 0; round < rounds; ++round) {
    const auto leader = cluster.leader().value_or(0);
    const auto victim = of_leader ? leader : (leader + 1) % cluster.size();
    const auto asked = (leader + 2) % cluster.size();
    const auto since = system_clock().now() - 5s;
    const auto begin = std::chrono::steady_clock::now();
    cluster.node(victim).kill();
    seconds until_written{};
    std::thread writer([&] {
      const auto api = cluster.client(asked);
      while (api.put("/api/monitors/" + ids[0], object{{"name", "written"}}).status != 200) {
      }
      until_written = std::chrono::steady_clock::now() - begin;
    });
    if (!eventually(60s, [&] { return shards_of(victim, asked) == 0; })) {
      std::printf("its shards have no other owner\n");
    }
    const seconds until_owned = std::chrono::steady_clock::now() - begin;
    writer.join();
    std::this_thread::sleep_for(5s);
    std::printf(
        "kill -9 of %s: a write is acknowledged after %.2f s, every shard has an owner after %.2f "
        "s, at most %d checks of a monitor are missing\n",
        of_leader ? "the leader" : "a follower", until_written.count(), until_owned.count(),
        most_missed(asked, since));
    cluster.node(victim).start();
    cluster.await_whole();
    await_balance();
  }
}

void bench::measure_drain() {
  const auto victim = cluster.leader().value_or(0);
  const auto asked = (victim + 1) % cluster.size();
  const auto since = system_clock().now() - 5s;
  const auto begin = std::chrono::steady_clock::now();
  const auto path = "/api/cluster/members/" + cluster.id(victim);
  const auto drained = cluster.client(asked).post(path + "/drain", object{});
  if (drained.status != 200) std::printf("drain: %s\n", drained.body.c_str());
  if (!eventually(120s, [&] { return shards_of(victim, asked) == 0; })) {
    std::printf("it still has shards\n");
  }
  const seconds took = std::chrono::steady_clock::now() - begin;
  std::this_thread::sleep_for(5s);
  std::printf("drain: %.2f s, %d checks of a monitor are missing\n", took.count(),
              most_missed(asked, since));
  static_cast<void>(cluster.client(asked).post(path + "/resume", object{}));
  await_balance();

  const auto again = system_clock().now() - 5s;
  for (size_t i = 0; i < cluster.size(); ++i) {
    const auto stopped = cluster.node(i).stop();
    if (!stopped || stopped->exit_code != 0) std::printf("a node did not stop well\n");
    cluster.node(i).start();
    cluster.await_whole();
    await_balance();
  }
  std::printf("rolling restart: %d checks of a monitor are missing\n", most_missed(0, again));
}

}  // namespace

int main(int argc, char** argv) {
  const int rounds = argc > 1 ? std::atoi(argv[1]) : 3;
  bench run;
  run.measure_idle();
  run.add_monitors();
  run.measure_writes("1");
  run.measure_writes("256");
  for (const char* profile : {"default", "lan"}) {
    run.set_timing(profile);
    std::printf("timing profile %s\n", profile);
    run.measure_loss(false, rounds);
    run.measure_loss(true, rounds);
  }
  run.measure_drain();
}
