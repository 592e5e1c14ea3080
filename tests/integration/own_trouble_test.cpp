// What a node that cannot see does to the monitors: nothing. Real nodes in network namespaces, with
// a name server of the test's own; first one node alone, then three.

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include "tests/integration/nodes/nginx_server.hpp"
#include "tests/integration/nodes/test_cluster.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/servers/dns_server.hpp"

BOOST_AUTO_TEST_SUITE(own_trouble_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using boost::json::object;
using tests::eventually;
using tests::machine_network;

constexpr size_t machines = 3;
constexpr size_t sites = 12;
constexpr size_t sites_max = 200;
/// In the namespace of the test.
constexpr const char* site_addresses[] = {"10.77.0.2", "10.77.0.3", "10.77.0.4"};
/// Who has the trouble once there are three.
constexpr size_t victim = 2;
constexpr size_t disk_bytes = size_t{2} << 30;
/// Less than a node wants to have, and more than makes it stop.
constexpr size_t short_of_room_bytes = 190 << 20;
constexpr auto move_patience = 30s;

struct world {
  machine_network network{machines};
  tests::temporary_directory directory;
  std::vector<std::unique_ptr<tests::nginx_server>> servers;
  std::optional<tests::dns_server> names;
  tests::test_cluster cluster{&network, {"--allow-target", "10.77.0.0/24"}};
  std::vector<std::string> monitors;
  std::set<std::string> up_since;
  std::string filler;

  world() {
    machine_network::use_resolver(machine_network::address_of_test(), directory / "resolv.conf");
    names.emplace(machine_network::address_of_test(), 53);
    for (const auto* address : site_addresses) {
      machine_network::add_address(address);
      servers.push_back(std::make_unique<tests::nginx_server>(address));
      servers.back()->start();
    }
    for (const auto node : {size_t{0}, victim})
      machine_network::mount_disk(cluster.disk_of(node), disk_bytes);
    cluster.add();
  }

  void watch_one_more() {
    const auto name = "site" + std::to_string(monitors.size()) + ".test";
    const auto url = servers[monitors.size() % servers.size()]->url("/");
    const auto address = url.substr(7, url.find(':', 7) - 7);
    names->add(name, {address}, 1s);
    const auto answer = cluster.client(0).post(
        "/api/monitors", object{{"name", name},
                                {"url", "http://" + name + url.substr(7 + address.size())},
                                {"interval_seconds", 1},
                                {"timeout_ms", 3000}});
    BOOST_REQUIRE_MESSAGE(answer.status == 201, answer.body);
    monitors.emplace_back(answer.json().at("monitor").at("id").as_string());
  }

  void await_all_up() {
    BOOST_REQUIRE(
        eventually(60s, [&] { return values_of("state") == std::set<std::string>{"up"}; }));
    up_since = values_of("state_since");
  }

  void watch_sites() {
    while (monitors.size() < sites)
      watch_one_more();
    const boost::json::array ids(monitors.begin(), monitors.end());
    const auto page = cluster.client(0).post(
        "/api/status-pages",
        object{{"name", "Acme"}, {"slug", "acme"}, {"monitor_ids", ids}, {"is_public", true}});
    BOOST_REQUIRE_MESSAGE(page.status == 201, page.body);
    await_all_up();
  }

  /// A node without a monitor looks up no name, and so cannot miss its resolver. Ids are random,
  /// and so is whether its shards have any.
  void give_the_victim_a_monitor() {
    const auto is_victims = [&](const auto& one) { return of_latest(one, "node") == "node-c"; };
    while (std::ranges::none_of(monitors, is_victims)) {
      BOOST_REQUIRE(monitors.size() + sites <= sites_max);
      for (size_t i = 0; i < sites; ++i)
        watch_one_more();
      await_all_up();
    }
  }

  /// Of all monitors.
  [[nodiscard]] std::set<std::string> values_of(const char* member) {
    std::set<std::string> all;
    for (const auto* offset : {"0", "100"}) {
      const auto shown =
          cluster.client(0).get(std::string("/api/monitors?limit=100&offset=") + offset).json();
      for (const auto& one : shown.at("monitors").as_array())
        all.emplace(one.at(member).as_string());
    }
    return all;
  }
  [[nodiscard]] std::string health() { return cluster.client(0).get("/api/cluster/health").body; }
  [[nodiscard]] bool is_healthy() {
    return health().find(R"("is_healthy":true)") != std::string::npos;
  }
  [[nodiscard]] std::string of_latest(const std::string& monitor, const char* member) {
    const auto shown = cluster.client(0)
                           .get("/api/monitors/" + monitor + "/heartbeats?limit=1&include=no_data")
                           .json();
    const auto& beats = shown.at("heartbeats").as_array();
    return beats.empty() ? "" : std::string(beats[0].at(member).as_string());
  }
  [[nodiscard]] bool are_all(const std::string& result) {
    return std::ranges::all_of(monitors,
                               [&](const auto& one) { return of_latest(one, "state") == result; });
  }

  /// Nobody was told anything: no state has changed since the monitors were up, there is no
  /// incident, and the public page is green.
  void expect_calm(const std::string& during) {
    BOOST_TEST((values_of("state_since") == up_since), during);
    const auto api = cluster.client(0);
    BOOST_TEST(api.get("/api/incidents").json().at("total") == 0, during);
    const auto page = api.get("/status/acme").body;
    BOOST_TEST(page.find("All systems operational") != std::string::npos, during);
  }

  /// The trouble begins: others check all monitors soon, health names node and cause, and nobody is
  /// told anything until it is over.
  void expect_others_to_take_over(const std::string& during, const std::string& cause) {
    const auto begun = std::chrono::steady_clock::now();
    const auto is_moved = [&] {
      return cluster.member(victim).at("shards") == 0 && health().find(cause) != std::string::npos;
    };
    BOOST_TEST(eventually(move_patience, is_moved), during << ": " << health());
    const auto took = std::chrono::steady_clock::now() - begun;
    BOOST_TEST_MESSAGE(during << ": others had the monitors after "
                              << std::chrono::duration_cast<std::chrono::seconds>(took).count()
                              << " s");
    BOOST_TEST(!is_healthy());
    BOOST_TEST(eventually(10s, [&] { return are_all("up"); }), during);
    expect_calm(during);
  }

  /// The same on a node alone: nobody sees, so there is no data.
  void expect_no_data(const std::string& during, const std::string& cause) {
    BOOST_TEST(eventually(move_patience, [&] { return are_all("no_data"); }), during);
    expect_to_be_named(during, cause);
  }
  void expect_to_be_named(const std::string& during, const std::string& cause) {
    const auto is_named = [&] { return health().find(cause) != std::string::npos; };
    BOOST_TEST(eventually(move_patience, is_named), during << ": " << health());
    expect_calm(during);
  }

  void fill_disk(size_t node) {
    filler = cluster.disk_of(node) + "/filler";
    const auto room = std::filesystem::space(cluster.disk_of(node)).available;
    const auto filled =
        tests::run({"fallocate", "-l", std::to_string(room - short_of_room_bytes), filler});
    BOOST_TEST(filled.exit_code == 0, filled.errors);
  }

  void recover() {
    if (!filler.empty()) std::filesystem::remove(filler);
    network.heal();
    BOOST_TEST(eventually(120s, [&] { return is_healthy() && are_all("up"); }), health());
    BOOST_TEST(
        eventually(120s, [&] { return cluster.member(cluster.size() - 1).at("shards") != 0; }));
    expect_calm("afterwards");
  }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_node_that_cannot_see_takes_no_site_down) {
  if (!machine_network::is_permitted()) {
    BOOST_TEST_MESSAGE("SKIPPED: own_trouble " << machine_network::requirement);
    return;
  }
  world all;
  all.watch_sites();

  all.network.silence_resolver(0);
  all.expect_no_data("alone without a resolver", "node-a cannot look up names");
  all.recover();

  // Behind the switch, so that the test can still ask.
  for (const auto* address : site_addresses)
    all.network.silence(address, 0);
  all.expect_no_data("alone without an uplink", "node-a reaches hardly any private address");
  all.recover();

  all.fill_disk(0);
  all.expect_to_be_named("alone with a full disk", "node-a takes no heartbeats and changes");
  all.recover();

  all.cluster.add();
  all.cluster.add();
  all.cluster.await_whole();
  BOOST_REQUIRE(eventually(120s, [&] {
    return all.is_healthy() && all.cluster.member(victim).at("shards").to_number<int>() >= 8;
  }));
  all.give_the_victim_a_monitor();

  all.network.silence_resolver(victim);
  all.expect_others_to_take_over("its resolver is dead", "node-c cannot look up names");
  all.recover();

  all.network.unplug(victim);
  all.expect_others_to_take_over("its cable is cut", "member node-c unreachable");
  all.recover();

  all.fill_disk(victim);
  all.expect_others_to_take_over("its disk is full", "node-c takes no heartbeats and changes");
  all.recover();

  BOOST_TEST(all.cluster.complaints_at_stop() == "");
  BOOST_TEST_MESSAGE("logs:" << all.cluster.log_tails());
}

BOOST_AUTO_TEST_SUITE_END()
