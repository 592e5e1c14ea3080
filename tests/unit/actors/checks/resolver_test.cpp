#include "actors/checks/resolver.hpp"

#include <fstream>

#include <boost/test/unit_test.hpp>
#include <netinet/in.h>
#include <sys/socket.h>

#include "engine_fixture.hpp"
#include "tests/support/servers/dns_server.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_TEST_DONT_PRINT_LOG_VALUE(statushive::checks::lookup_error)

namespace statushive::checks {

BOOST_AUTO_TEST_SUITE(resolver_test)

namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using tests::dns_server;

struct asker final : resolver::waiter {
  std::optional<lookup_answer> answer;
  void on_resolved(const lookup_answer& found) override { answer = found; }

  [[nodiscard]] std::string addresses() const {
    std::string text;
    for (const auto& address : answer->addresses)
      text += (text.empty() ? "" : " ") + address.str();
    return text;
  }
};

struct resolution {
  explicit resolution(const std::string& servers, resolver::limits bounds = {})
      : resolution(with(servers), bounds) {}
  explicit resolution(dns_client::options settings, resolver::limits bounds = {})
      : names(loop, std::move(settings), bounds) {}

  static dns_client::options with(const std::string& servers) {
    dns_client::options options;
    options.servers = servers;
    options.first_timeout = milliseconds(200);
    return options;
  }

  void run_until(const std::function<bool()>& holds, milliseconds patience = seconds(20)) {
    const auto end = std::chrono::steady_clock::now() + patience;
    while (!holds() && std::chrono::steady_clock::now() < end) {
      loop.turn(std::min(names.next_deadline().value_or(end),
                         std::chrono::steady_clock::now() + milliseconds(10)));
      names.on_time(std::chrono::steady_clock::now());
    }
  }

  asker resolve(const std::string& host) {
    asker one;
    names.resolve(host, one);
    run_until([&] { return one.answer.has_value(); });
    BOOST_REQUIRE(one.answer.has_value());
    return one;
  }

  lookup_error error_for(const std::string& host) { return resolve(host).answer->error; }

  event_loop loop;
  resolver names;
};

BOOST_AUTO_TEST_CASE(a_name_has_the_addresses_of_both_families) {
  dns_server server;
  server.add("dual.test", {"192.0.2.1", "2001:db8::1", "192.0.2.2"});
  resolution with(server.address());
  BOOST_TEST(with.resolve("dual.test").addresses() == "2001:db8::1 192.0.2.1 192.0.2.2");
  BOOST_TEST(server.questions("dual.test") == 2U);
}

BOOST_AUTO_TEST_CASE(each_failure_of_a_server_is_told_apart) {
  dns_server server;
  server.add("empty.test", {});
  server.set_behaviour("servfail.test", dns_server::behaviour::servfail);
  server.set_behaviour("refused.test", dns_server::behaviour::refused);
  resolution with(server.address());
  BOOST_TEST((with.error_for("unknown.test") == lookup_error::nxdomain));
  BOOST_TEST((with.error_for("empty.test") == lookup_error::nodata));
  BOOST_TEST((with.error_for("servfail.test") == lookup_error::servfail));
  BOOST_TEST((with.error_for("refused.test") == lookup_error::refused));
  BOOST_TEST((with.error_for(std::string(70, 'a') + ".test") == lookup_error::failed));
}

BOOST_AUTO_TEST_CASE(a_server_that_is_not_there_is_our_own_trouble) {
  uint16_t port = 0;
  {
    const dns_server gone;
    port = gone.port();
  }
  resolution with("127.0.0.1:" + std::to_string(port));
  BOOST_TEST((with.error_for("any.test") == lookup_error::no_network));
}

BOOST_AUTO_TEST_CASE(a_server_that_is_usually_quick_gets_its_full_time_for_a_slow_name) {
  dns_server server;
  server.set_behaviour("slow.test", dns_server::behaviour::silent);
  auto settings = resolution::with(server.address());
  settings.first_timeout = milliseconds(500);
  resolution with(settings);
  for (const auto* const name : {"a.test", "b.test", "c.test"})
    BOOST_TEST((with.error_for(name) == lookup_error::nxdomain));
  const auto begin = std::chrono::steady_clock::now();
  BOOST_TEST((with.error_for("slow.test") == lookup_error::timeout));
  BOOST_TEST((std::chrono::steady_clock::now() - begin >= seconds(3)));
}

BOOST_AUTO_TEST_CASE(a_silent_server_ends_as_a_timeout) {
  dns_server server;
  server.set_behaviour("silent.test", dns_server::behaviour::silent);
  resolution with(server.address());
  const auto begin = std::chrono::steady_clock::now();
  BOOST_TEST((with.error_for("silent.test") == lookup_error::timeout));
  const auto took = std::chrono::steady_clock::now() - begin;
  BOOST_TEST((took > milliseconds(1200) && took < seconds(4)), took.count());
#ifdef ARES_OPT_QUERY_CACHE
  BOOST_TEST(server.questions("silent.test") == 14U);  // Two families, seven tries of one length.
#else
  BOOST_TEST(server.questions("silent.test") == 6U);  // Two families, three tries.
#endif
}

BOOST_AUTO_TEST_CASE(the_next_server_is_asked_when_one_fails_or_refuses) {
  for (const auto how : {dns_server::behaviour::servfail, dns_server::behaviour::refused}) {
    dns_server broken;
    dns_server sound;
    broken.set_behaviour("www.test", how);
    sound.add("www.test", {"192.0.2.7"});
    resolution with(broken.address() + ',' + sound.address());
    BOOST_TEST(with.resolve("www.test").addresses() == "192.0.2.7");
    BOOST_TEST(broken.questions("www.test") == 2U);
  }
}

BOOST_AUTO_TEST_CASE(the_next_server_is_asked_when_one_is_silent) {
  dns_server silent;
  dns_server sound;
  silent.set_behaviour("www.test", dns_server::behaviour::silent);
  sound.add("www.test", {"192.0.2.7"});
  resolution with(silent.address() + ',' + sound.address());
  BOOST_TEST(with.resolve("www.test").addresses() == "192.0.2.7");
}

BOOST_AUTO_TEST_CASE(the_first_servers_word_on_a_missing_name_is_final) {
  dns_server first;
  dns_server second;
  second.add("www.test", {"192.0.2.7"});
  resolution with(first.address() + ',' + second.address());
  BOOST_TEST((with.error_for("www.test") == lookup_error::nxdomain));
  BOOST_TEST(second.questions() == 0U);
}

BOOST_AUTO_TEST_CASE(a_server_that_drops_one_family_costs_a_moment_only) {
  dns_server server;
  server.add("half.test", {"192.0.2.1"});
  server.set_behaviour("half.test", dns_server::behaviour::silent_about_v6);
  resolution with(server.address());
  const auto begin = std::chrono::steady_clock::now();
  BOOST_TEST(with.resolve("half.test").addresses() == "192.0.2.1");
  const auto took = std::chrono::steady_clock::now() - begin;
  BOOST_TEST((took >= milliseconds(45) && took < milliseconds(900)), took.count());
}

BOOST_AUTO_TEST_CASE(an_answer_is_kept_as_long_as_it_says) {
  dns_server server;
  server.add("kept.test", {"192.0.2.1"}, seconds(60));
  server.add("brief.test", {"192.0.2.1"}, seconds(0));
  resolution with(server.address());
  for (int i = 0; i < 3; ++i)
    (void)with.resolve("kept.test");
  BOOST_TEST(server.questions("kept.test") == 2U);
  (void)with.resolve("brief.test");
  server.add("brief.test", {"192.0.2.9"}, seconds(0));
  asker last;
  with.run_until(
      [&] {
        last = with.resolve("brief.test");
        return last.addresses() == "192.0.2.9";
      },
      seconds(5));
  BOOST_TEST(last.addresses() == "192.0.2.9");
}

BOOST_AUTO_TEST_CASE(a_failure_is_not_kept) {
  dns_server server;
  resolution with(server.address());
  BOOST_TEST((with.error_for("late.test") == lookup_error::nxdomain));
  server.add("late.test", {"192.0.2.1"});
  BOOST_TEST(with.resolve("late.test").addresses() == "192.0.2.1");
}

BOOST_AUTO_TEST_CASE(the_cache_forgets_the_oldest_name_first) {
  dns_server server;
  for (const auto* const name : {"a.test", "b.test", "c.test"})
    server.add(name, {"192.0.2.1"});
  resolver::limits bounds;
  bounds.names_cached_max = 2;
  resolution with(server.address(), bounds);
  for (const auto* const name : {"a.test", "b.test", "c.test", "b.test", "c.test"})
    (void)with.resolve(name);
  BOOST_TEST(server.questions() == 6U);
  (void)with.resolve("a.test");
  BOOST_TEST(server.questions("a.test") == 4U);
}

BOOST_AUTO_TEST_CASE(lookups_of_one_name_at_one_time_share_their_questions) {
  dns_server server;
  server.add("shared.test", {"192.0.2.1"});
  resolution with(server.address());
  std::vector<asker> askers(50);
  for (auto& each : askers)
    with.names.resolve("shared.test", each);
  with.run_until([&] { return askers.back().answer.has_value(); });
  for (const auto& each : askers)
    BOOST_TEST(each.addresses() == "192.0.2.1");
  BOOST_TEST(server.questions() == 2U);
}

BOOST_AUTO_TEST_CASE(who_does_not_wait_any_more_is_not_answered) {
  dns_server server;
  server.add("www.test", {"192.0.2.1"});
  resolution with(server.address());
  asker gone;
  with.names.resolve("www.test", gone);
  with.names.forget("www.test", gone);
  (void)with.resolve("www.test");
  with.run_until([&] { return gone.answer.has_value(); }, milliseconds(100));
  BOOST_TEST(!gone.answer.has_value());
  BOOST_TEST(server.questions() == 4U);  // A lookup that nobody waits for is not joined.
}

BOOST_AUTO_TEST_CASE(too_many_lookups_are_our_own_trouble) {
  dns_server server;
  for (const auto* const name : {"a.test", "b.test"}) {
    server.set_behaviour(name, dns_server::behaviour::silent);
  }
  resolver::limits bounds;
  bounds.questions_max = 3;
  resolution with(server.address(), bounds);
  asker first;
  asker second;
  with.names.resolve("a.test", first);
  with.names.resolve("b.test", second);
  BOOST_TEST(!first.answer.has_value());
  BOOST_REQUIRE(second.answer.has_value());
  BOOST_TEST((second.answer->error == lookup_error::overloaded));
}

BOOST_AUTO_TEST_CASE(localhost_is_known_without_a_server) {
  dns_server server;
  resolution with(server.address());
  BOOST_TEST(with.resolve("localhost").addresses().find("127.0.0.1") != std::string::npos);
  BOOST_TEST((with.resolve("below.localhost").answer->error == lookup_error::none));
  BOOST_TEST(server.questions() == 0U);
}

/// A resolv.conf that says where short names are looked for.
struct searching {
  explicit searching(const std::string& lines) {
    std::ofstream(directory / "resolv.conf") << lines;
    settings.servers = server.address();
    settings.resolv_conf = directory / "resolv.conf";
  }
  const tests::temporary_directory directory;
  dns_server server;
  dns_client::options settings;
};

BOOST_AUTO_TEST_CASE(a_short_name_is_looked_for_in_the_search_domains) {
  searching in("search first.test second.test\n");
  in.server.add("nas.second.test", {"192.0.2.1"});
  in.server.add("both.first.test", {"192.0.2.2"});
  in.server.add("both.second.test", {"192.0.2.3", "2001:db8::3"});
  in.server.add("plain", {"192.0.2.4"});
  resolution with(in.settings);
  BOOST_TEST(with.resolve("nas").addresses() == "192.0.2.1");
  BOOST_TEST(with.resolve("both").addresses() == "192.0.2.2");  // Not of two names at once.
  BOOST_TEST(with.resolve("plain").addresses() == "192.0.2.4");
  BOOST_TEST((with.error_for("missing") == lookup_error::nxdomain));
}

BOOST_AUTO_TEST_CASE(a_name_with_dots_enough_is_never_completed) {
  searching in("search first.test\n");
  in.server.add("www.gone.example.first.test", {"192.0.2.1"});
  resolution with(in.settings);
  BOOST_TEST((with.error_for("www.gone.example") == lookup_error::nxdomain));
  BOOST_TEST(in.server.questions() == 2U);
}

BOOST_AUTO_TEST_CASE(how_many_dots_are_enough_may_be_chosen) {
  searching in("search svc.test\noptions ndots:2\n");
  in.server.add("db.prod.svc.test", {"192.0.2.1"});
  in.server.add("example.org", {"192.0.2.2"});
  resolution with(in.settings);
  BOOST_TEST(with.resolve("db.prod").addresses() == "192.0.2.1");
  BOOST_TEST(with.resolve("example.org").addresses() == "192.0.2.2");
}

BOOST_AUTO_TEST_CASE(a_search_in_the_root_is_none) {
  searching in("search .\n");  // As systemd-resolved writes it.
  in.server.add("nas", {"192.0.2.1"});
  resolution with(in.settings);
  BOOST_TEST(with.resolve("nas").addresses() == "192.0.2.1");
}

BOOST_AUTO_TEST_CASE(a_name_server_may_have_a_zone) {
  const tests::temporary_directory directory;
  const auto path = directory / "resolv.conf";
  std::ofstream(path) << "# nameserver fe80::9%lo\nnameserver 127.0.0.1\n"
                         "nameserver fe80::1%lo\nnameserver fe80::2%missing\n"
                         "nameserver\tfe80::3%1\nnameserver ::1\n";
  const auto found = servers_with_zone(path);
  BOOST_REQUIRE(found.size() == 2U);
  for (const auto& one : found)
    BOOST_TEST(one.sin6_scope_id == 1U);
  BOOST_TEST(found[1].sin6_addr.s6_addr[15] == 3);
  BOOST_TEST(servers_with_zone(directory / "missing").empty());
}

BOOST_AUTO_TEST_CASE(a_search_that_meets_a_failure_does_not_go_on) {
  searching in("search broken.test sound.test\n");
  in.server.set_behaviour("nas.broken.test", dns_server::behaviour::servfail);
  in.server.add("nas.sound.test", {"192.0.2.1"});
  resolution with(in.settings);
  BOOST_TEST((with.error_for("nas") == lookup_error::servfail));
}

/// This process's sockets that are connected to that port.
std::vector<int> sockets_to(uint16_t port) {
  std::vector<int> found;
  for (int fd = 3; fd < 1024; ++fd) {
    sockaddr_in peer{};
    socklen_t length = sizeof peer;
    if (getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &length) == 0 &&
        peer.sin_port == htons(port)) {
      found.push_back(fd);
    }
  }
  return found;
}

BOOST_AUTO_TEST_CASE(sockets_that_cannot_send_any_more_are_replaced) {
  dns_server server;
  server.add("one.test", {"192.0.2.1"});
  server.add("two.test", {"192.0.2.2"});
  auto settings = resolution::with(server.address());
  settings.reload_check_interval = milliseconds(0);
  resolution with(settings);
  BOOST_TEST(with.resolve("one.test").addresses() == "192.0.2.1");
  const auto sockets = sockets_to(server.port());
  BOOST_TEST(!sockets.empty());
  const sockaddr nowhere{AF_UNSPEC, {}};
  for (const int fd : sockets)
    BOOST_TEST(connect(fd, &nowhere, sizeof nowhere) == 0);
  (void)with.resolve("three.test");  // So the client learns of it.
  BOOST_TEST(with.resolve("two.test").addresses() == "192.0.2.2");
}

BOOST_AUTO_TEST_CASE(sockets_are_replaced_once_in_a_while) {
  dns_server server;
  auto settings = resolution::with(server.address());
  settings.reload_check_interval = settings.renewal_interval = milliseconds(0);
  resolution with(settings);
  (void)with.resolve("one.test");
  const auto own_ports = [&] {
    std::vector<uint16_t> ports;
    for (const int fd : sockets_to(server.port())) {
      sockaddr_in own{};
      socklen_t length = sizeof own;
      BOOST_TEST(getsockname(fd, reinterpret_cast<sockaddr*>(&own), &length) == 0);
      ports.push_back(own.sin_port);
    }
    return ports;
  };
  const auto first = own_ports();
  (void)with.resolve("two.test");
  BOOST_TEST((own_ports() != first));
}

BOOST_AUTO_TEST_CASE(a_changed_resolv_conf_is_read_again) {
  // The file cannot name a port, so the wrong server has another address.
  const tests::temporary_directory directory;
  const auto path = directory / "resolv.conf";
  dns_server server;
  server.add("www.test", {"192.0.2.1"});
  std::ofstream(path) << "nameserver 127.0.0.77\n";
  dns_client::options settings;
  settings.resolv_conf = path;
  settings.port = server.port();
  settings.reload_check_interval = milliseconds(0);
  settings.first_timeout = milliseconds(200);
  resolution with(settings);
  BOOST_TEST((with.error_for("www.test") == lookup_error::no_network));
  std::ofstream(path) << "nameserver 127.0.0.1\n# the right one\n";
  BOOST_TEST(with.resolve("www.test").addresses() == "192.0.2.1");
}

BOOST_AUTO_TEST_CASE(a_resolver_goes_in_the_middle_of_a_lookup) {
  dns_server server;
  server.set_behaviour("silent.test", dns_server::behaviour::silent);
  asker left;
  {
    resolution with(server.address());
    with.names.resolve("silent.test", left);
    with.run_until([&] { return server.questions() == 2; });
  }
  BOOST_TEST(!left.answer.has_value());
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::checks
