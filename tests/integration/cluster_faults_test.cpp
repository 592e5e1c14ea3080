// Three and more real nodes in network namespaces, under checks and writes, with one fault after
// another: nothing that was acknowledged is lost, nothing counts twice, and each real outage is
// one outage. STATUSHIVE_FAULT_ROUNDS (1) and STATUSHIVE_FAULT_SEED say how long and which faults.

#include <atomic>
#include <filesystem>
#include <iostream>
#include <map>
#include <mutex>
#include <random>
#include <set>
#include <thread>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>
#include <signal.h>

#include "tests/integration/nodes/nginx_server.hpp"
#include "tests/integration/nodes/test_cluster.hpp"
#include "tests/support/environment_number.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/exposition_lines.hpp"

BOOST_AUTO_TEST_SUITE(cluster_faults_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using boost::json::object;
using tests::api_client;
using tests::eventually;
using tests::machine_network;
using tests::test_cluster;

constexpr size_t nodes_at_most = 5;
/// The node whose disk is small enough to be filled.
constexpr size_t tight_node = 1;
constexpr size_t tight_disk_bytes = size_t{2} << 30;
/// Less than a node wants to have, and more than makes it stop.
constexpr size_t short_of_room_bytes = 190 << 20;
constexpr int kinds_of_fault = 10;
constexpr int steady_monitors = 480;
constexpr int failing_monitors = 20;

/// Opens incidents, one after another and on any node, each until it is acknowledged.
class steady_writer {
 public:
  steady_writer(const test_cluster& cluster, size_t nodes, unsigned seed)
      : cluster_(cluster), nodes_(nodes), dice_(seed), thread_([this] { write(); }) {}
  ~steady_writer() { stop(); }

  void stop() {
    is_stopping_ = true;
    if (thread_.joinable()) thread_.join();
  }
  [[nodiscard]] std::set<std::string> acknowledged() const {
    const std::lock_guard lock(mutex_);
    return acknowledged_;
  }

 private:
  void write() {
    // An account keeps 10,000 incidents, and these are to be found in the end.
    for (int i = 0; !is_stopping_; ++i, std::this_thread::sleep_for(100ms)) {
      const auto title = "write " + std::to_string(i);
      while (!is_stopping_) {
        const auto api = cluster_.client(dice_() % nodes_).with({"Idempotency-Key: " + title});
        const auto answer =
            api.post("/api/incidents", object{{"title", title}, {"status", "resolved"}});
        if (answer.status != 201) {
          std::this_thread::sleep_for(50ms);  // The node is away: another one, with the same key.
          continue;
        }
        const std::lock_guard lock(mutex_);
        acknowledged_.insert(title);
        break;
      }
    }
  }

  const test_cluster& cluster_;
  const size_t nodes_;
  std::mt19937 dice_;
  std::atomic<bool> is_stopping_{false};
  mutable std::mutex mutex_;
  std::set<std::string> acknowledged_;
  std::thread thread_;  ///< Behind all that it uses.
};

struct world {
  machine_network network{nodes_at_most};
  tests::nginx_server steady{machine_network::address_of_test()};
  tests::nginx_server failing{machine_network::address_of_test()};
  test_cluster cluster{&network, {"--allow-target", "10.77.0.0/24"}};
  unsigned seed = static_cast<unsigned>(tests::number_from("STATUSHIVE_FAULT_SEED").value_or(1));
  std::mt19937 dice{seed};
  std::vector<std::string> watched;    ///< Monitors that are up all the time.
  std::vector<std::string> suffering;  ///< Those whose site fails now and then.
  int outages = 0;

  world() {
    steady.start();
    failing.start();
    machine_network::mount_disk(cluster.disk_of(tight_node), tight_disk_bytes);
    for (int i = 0; i < 3; ++i)
      cluster.add();
    cluster.await_whole();
    for (int i = 0; i < steady_monitors; ++i)
      watched.push_back(watch(steady, "steady " + std::to_string(i)));
    for (int i = 0; i < failing_monitors; ++i)
      suffering.push_back(watch(failing, "failing " + std::to_string(i)));
    BOOST_TEST(eventually(60s, [&] { return are_all("up", watched) && are_all("up", suffering); }));
  }

  std::string watch(const tests::nginx_server& site, const std::string& name) {
    const auto answer =
        cluster.client(dice() % 3)
            .post("/api/monitors",
                  object{{"name", name}, {"url", site.url("/")}, {"interval_seconds", 1}});
    BOOST_REQUIRE_MESSAGE(answer.status == 201, answer.body);
    return answer.json().at("monitor").at("id").as_string().c_str();
  }

  size_t any_alive() {
    for (;;) {
      const auto one = dice() % cluster.size();
      if (cluster.node(one).process().is_running()) return one;
    }
  }

  bool are_all(const std::string& state, const std::vector<std::string>& monitors) {
    const auto api = cluster.client(any_alive());
    return std::all_of(monitors.begin(), monitors.end(), [&](const auto& id) {
      const auto answer = api.get("/api/monitors/" + id);
      return answer.status == 200 && answer.json().at("monitor").at("state") == state.c_str();
    });
  }

  /// The slots that the cluster shows of a monitor; none may be there twice.
  std::set<std::string> slots(size_t asked, const std::string& monitor) {
    std::set<std::string> all;
    const auto api = cluster.client(asked);
    const auto path = "/api/monitors/" + monitor + "/heartbeats?limit=1000";
    for (std::string cursor;;) {
      const auto answer = api.get(path + cursor);
      if (answer.status != 200) return all;
      const auto shown = answer.json();
      for (const auto& beat : shown.at("heartbeats").as_array()) {
        BOOST_TEST(all.emplace(beat.at("slot").as_string()).second, "a slot is shown twice");
      }
      const auto& next = shown.at("next_cursor");
      if (!next.is_string()) return all;
      cursor = "&cursor=" + std::string(next.as_string());
    }
  }

  /// What each node lacks of these slots.
  std::string missing(const std::string& monitor, const std::set<std::string>& wanted) {
    std::string all;
    for (size_t i = 0; i < cluster.size(); ++i) {
      const auto shown = slots(i, monitor);
      std::vector<std::string> gone;
      std::ranges::set_difference(wanted, shown, std::back_inserter(gone));
      all += cluster.node(i).name() + " shows " + std::to_string(shown.size()) + " and lacks " +
             std::to_string(gone.size());
      if (!gone.empty()) all += " from " + gone.front() + " to " + gone.back();
      all += "; ";
    }
    return all;
  }

  /// The site behind some monitors fails, in the middle of whatever else happens.
  void have_an_outage(std::chrono::seconds length) {
    failing.stop();
    BOOST_TEST(eventually(60s, [&] { return are_all("down", suffering); }));
    std::this_thread::sleep_for(length);
    failing.start();
    BOOST_TEST(eventually(60s, [&] { return are_all("up", suffering); }));
    ++outages;
  }

  void disturb(int kind);
  void show_fenced();
};

/// What came too late because something else had been decided meanwhile; since the latest starts.
void world::show_fenced() {
  std::map<std::string, double> sums;
  for (size_t i = 0; i < cluster.size(); ++i) {
    const tests::exposition_lines shown(cluster.client(i).get("/metrics").body);
    for (const auto& [sample, value] : shown.samples()) {
      if (sample.find("\"fenced\"") != std::string::npos) sums[sample] += value;
    }
  }
  BOOST_TEST(!sums.empty());
  for (const auto& [sample, value] : sums)
    std::cout << "  " << sample << ' ' << value << std::endl;
}

void world::disturb(int kind) {
  const auto victim = any_alive();
  const auto leader = cluster.leader().value_or(victim);
  const auto say = [&](const std::string& what) { std::cout << "  " << what << std::endl; };
  switch (kind) {
    case 0:
    case 1: {
      const auto one = kind == 0 ? victim : leader;
      say("kill -9 " + cluster.node(one).name());
      cluster.node(one).kill();
      have_an_outage(1s);
      cluster.node(one).start();
      break;
    }
    case 2:
      say("pause " + cluster.node(victim).name());
      cluster.node(victim).process().send_signal(SIGSTOP);
      std::this_thread::sleep_for(8s);
      cluster.node(victim).process().send_signal(SIGCONT);
      break;
    case 3:
      say("cut off " + cluster.node(leader).name());
      network.isolate(leader);
      std::this_thread::sleep_for(8s);
      break;
    case 4: {
      const auto deaf = (leader + 1) % cluster.size();
      say(cluster.node(deaf).name() + " hears nothing of " + cluster.node(leader).name());
      network.cut(leader, deaf);
      std::this_thread::sleep_for(8s);
      break;
    }
    case 5:
      say("a fifth of the packets is lost");
      for (size_t i = 0; i < cluster.size(); ++i)
        network.lose(i, 20);
      have_an_outage(2s);
      break;
    case 6:
      for (size_t i = 0; i < cluster.size(); ++i) {
        say("restart " + cluster.node(i).name());
        const auto ended = cluster.node(i).stop();
        BOOST_TEST((ended && ended->exit_code == 0));
        cluster.node(i).start();
        cluster.await_whole();
      }
      break;
    case 7:
      if (cluster.size() == nodes_at_most) return disturb(8);
      say("one more node joins");
      cluster.add();
      break;
    case 8:
      say("remove " + cluster.node(leader).name() + ", which leads, and have it join anew");
      cluster.replace(leader);
      break;
    default: {
      say("the disk of " + cluster.node(tight_node).name() + " is full");
      const auto filler = cluster.disk_of(tight_node) + "/filler";
      const auto room = std::filesystem::space(cluster.disk_of(tight_node)).available;
      const auto filled =
          tests::run({"fallocate", "-l", std::to_string(room - short_of_room_bytes), filler});
      BOOST_TEST(filled.exit_code == 0, filled.errors);
      have_an_outage(8s);
      std::filesystem::remove(filler);
    }
  }
  network.heal();
  cluster.await_whole();
}

}  // namespace

BOOST_AUTO_TEST_CASE(nothing_acknowledged_is_lost_and_nothing_counts_twice) {
  if (!machine_network::is_permitted()) {
    BOOST_TEST_MESSAGE("SKIPPED: cluster_faults " << machine_network::requirement);
    return;
  }
  world all;
  const auto rounds = static_cast<int>(tests::number_from("STATUSHIVE_FAULT_ROUNDS").value_or(1));
  std::cout << "seed " << all.seed << ", " << rounds << " rounds" << std::endl;
  steady_writer writer(all.cluster, 3, all.seed);

  for (int round = 0; round < rounds; ++round) {
    std::cout << "round " << round << std::endl;
    // Seen by anybody, and then old enough to be on two nodes.
    std::map<std::string, std::set<std::string>> seen;
    for (size_t i = 0; i < all.watched.size(); i += 16)
      seen[all.watched[i]] = all.slots(0, all.watched[i]);
    std::this_thread::sleep_for(1500ms);
    // Each kind once before any comes again.
    all.disturb(round < kinds_of_fault
                    ? static_cast<int>((all.seed + static_cast<uint64_t>(round)) % kinds_of_fault)
                    : static_cast<int>(all.dice() % kinds_of_fault));
    for (const auto& [monitor, before] : seen) {
      const auto asked = all.any_alive();
      const auto has_all = [&] {
        const auto now = all.slots(asked, monitor);
        return std::includes(now.begin(), now.end(), before.begin(), before.end());
      };
      BOOST_TEST(eventually(20s, has_all),
                 "heartbeats of " << monitor << " are lost: " << all.missing(monitor, before));
    }
    BOOST_TEST(all.are_all("up", all.watched));
  }
  all.have_an_outage(1s);
  writer.stop();

  const auto acknowledged = writer.acknowledged();
  std::cout << acknowledged.size() << " writes, " << all.outages << " outages" << std::endl;
  std::map<std::string, int> written;
  std::map<std::string, std::vector<std::string>> automatic;
  const auto api = all.cluster.client(all.any_alive());
  for (int offset = 0;; offset += 100) {
    const auto page = api.get("/api/incidents?limit=100&offset=" + std::to_string(offset)).json();
    const auto& rows = page.at("incidents").as_array();
    if (rows.empty()) break;
    for (const auto& row : rows) {
      if (row.at("source") == "monitor") {
        automatic[row.at("monitor_id").as_string().c_str()].emplace_back(row.at("id").as_string());
      } else {
        ++written[row.at("title").as_string().c_str()];
      }
    }
  }
  for (const auto& title : acknowledged)
    BOOST_TEST(written[title] == 1, title << " is there " << written[title] << " times");
  for (const auto& [title, times] : written)
    BOOST_TEST(times == 1, title << " is there " << times << " times");

  // A site that fails again soon has one incident, which is opened again.
  BOOST_TEST(automatic.size() == all.suffering.size());
  for (const auto& id : all.suffering) {
    BOOST_REQUIRE(automatic[id].size() == 1U);
    const auto shown = api.get("/api/incidents/" + automatic[id][0]).json();
    const auto& updates = shown.at("incident").at("incident_updates").as_array();
    BOOST_TEST(updates.size() == static_cast<size_t>(2 * all.outages));
  }
  all.show_fenced();
  BOOST_TEST(all.cluster.complaints_at_stop() == "");
  BOOST_TEST_MESSAGE("logs:" << all.cluster.log_tails());
}

BOOST_AUTO_TEST_SUITE_END()
