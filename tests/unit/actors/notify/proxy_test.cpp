// Proxies and certificates. tests/integration/npm/notifications/delivery.mjs has real proxies.

#include <random>

#include <boost/test/unit_test.hpp>
#include <openssl/pem.h>

#include "actors/channels/safe_text.hpp"
#include "notifying_cluster.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/environment_number.hpp"
#include "tests/support/servers/odd_server.hpp"
#include "tests/support/servers/tls_server.hpp"

BOOST_AUTO_TEST_SUITE(proxy_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;

namespace {

struct routed_client {
  odd_server server;
  std::atomic<bool> is_stopping{false};
  notify::route way{address_policy({*cidr::parse("127.0.0.1")})};
  std::unique_ptr<notify::transport> by = notify::make_transport(is_stopping);

  notify::transport_answer ask(const std::string& url, const std::string& method = "GET") {
    return by->request({method, url, {}, {}}, way);
  }
  void use_server_as_proxy(const std::string& login = {}) {
    way.proxy = *parse_proxy("http://" + login + "127.0.0.1:" + std::to_string(server.port()));
  }
};

std::string pem_of(const identity& who) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> memory(BIO_new(BIO_s_mem()), BIO_free);
  PEM_write_bio_X509(memory.get(), who.certificate());
  std::string text(BIO_ctrl_pending(memory.get()), '\0');
  BIO_read(memory.get(), text.data(), static_cast<int>(text.size()));
  return text;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_proxy_is_read_with_its_usual_port_and_its_login) {
  for (const auto& [typed, meant] :
       {std::pair("http://Proxy.Example.com:3128/", "http://proxy.example.com:3128"),
        std::pair("HTTPS://proxy", "https://proxy:443"),
        std::pair("socks5h://[::1]", "socks5://[::1]:1080"),
        std::pair("socks5://0x7f.1:9050", "socks5://127.0.0.1:9050")}) {
    BOOST_TEST(parse_proxy(typed)->str() == meant);
  }
  const auto proxy = parse_proxy("http://corp%5Cada:p@ss:w/rd%25@proxy:8080");
  BOOST_TEST(proxy->user == "corp\\ada");
  BOOST_TEST(proxy->password == "p@ss:w/rd%");
  BOOST_TEST(proxy->str() == "http://proxy:8080");
}

BOOST_AUTO_TEST_CASE(a_wrong_proxy_is_refused_with_position_and_example_but_without_its_text) {
  for (const auto& [typed, words] :
       {std::pair("proxy:3128", "needs http://, https:// or socks5:// at character 1;"),
        std::pair("socks4://proxy", "at character 1;"),
        std::pair("http://ada:sesame", "needs a port from 1 to 65535 at character 12;"),
        std::pair("http://proxy:65536", "at character 14;"),
        std::pair("http://ada:sesame@", "needs a host name or address at character 19;"),
        std::pair("http://ada:sesame%@proxy", "written as %25 at character 18;"),
        std::pair("http://[::1:80", "at character 8;"),
        std::pair("http://proxy/wpad.dat", "but goes on at character 13;"),
        std::pair("http://a b", "has a space or a line break at character 9;")}) {
    const auto failure = parse_proxy(typed, "settings.proxy").failure();
    BOOST_TEST_INFO_SCOPE(failure.message());
    BOOST_TEST(failure.field() == "settings.proxy");
    BOOST_TEST(has(failure.message(), words));
    BOOST_TEST(has(failure.message(), "http://proxy.example.com:3128"));
    BOOST_TEST(!has(failure.message(), "sesame"));
  }
}

BOOST_AUTO_TEST_CASE(any_login_survives_and_any_damaged_proxy_is_refused_or_reads_back_the_same) {
  const auto seed = number_from("SIM_SEED").value_or(std::random_device()());
  BOOST_TEST_INFO_SCOPE("replay with SIM_SEED=" << seed);
  dice luck(seed);
  for (int round = 0; round < 2000; ++round) {
    std::string password;
    for (auto left = luck.below(12); left > 0; --left)
      password += static_cast<char>(' ' + luck.below(224));
    auto text = "socks5://ada:" + channels::url_encoded(password) +
                (luck.chance(50) ? "@[::1]:1080" : "@proxy.example:1080");
    BOOST_TEST(parse_proxy(text)->password == password);
    text.replace(luck.below(text.size()), luck.below(4), luck.below(3),
                 static_cast<char>(luck.below(256)));
    const auto damaged = parse_proxy(text);
    BOOST_TEST((damaged ? parse_proxy(damaged->str())->str() == damaged->str()
                        : has(damaged.failure().message(), " at character ")),
               text);
  }
}

BOOST_AUTO_TEST_CASE(the_clusters_proxy_may_not_have_a_login) {
  settings wanted;
  wanted.notification_proxy = "http://proxy.example:3128";
  BOOST_TEST(validate(wanted).has_value());
  BOOST_TEST(level_of(wanted) == reliable_alerts_level);
  wanted.notification_proxy = "http://ada:sesame@proxy.example:3128";
  const auto failure = validate(wanted).failure();
  BOOST_TEST(failure.field() == "notification_proxy");
  BOOST_TEST(has(failure.hint(), "proxy of each channel"));
  BOOST_TEST(!has(failure.message(), "sesame"));
}

BOOST_FIXTURE_TEST_CASE(a_channel_uses_its_own_proxy_or_none_or_else_the_clusters,
                        notifying_cluster) {
  update_settings change;
  change.patch.notification_proxy = "http://all.example:3128";
  BOOST_TEST(edit(change).has_value());
  const auto& usual = add_channel("email");
  const auto& own = add_channel("slack", {{"proxy", "socks5://ada:sesame@own.example"}});
  const auto& direct = add_channel("gotify", {{"proxy", "none"}, {"skip_verification", true}});
  set(add_monitor(), monitor_state::down, 1s);
  BOOST_TEST(usual.got.at(0).way.proxy.value().str() == "http://all.example:3128");
  BOOST_TEST(own.got.at(0).way.proxy.value().password == "sesame");
  BOOST_TEST(!direct.got.at(0).way.proxy.has_value());
  BOOST_TEST(direct.got.at(0).way.skips_verification);
  BOOST_TEST(!usual.got.at(0).way.skips_verification);
}

BOOST_FIXTURE_TEST_CASE(a_request_goes_to_the_proxy_with_its_login, routed_client) {
  use_server_as_proxy("ada:sesame@");
  BOOST_TEST(ask("http://receiver.invalid/hook").status == 404);
  BOOST_TEST(server.latest_request().starts_with("GET http://receiver.invalid/hook "));
  BOOST_TEST(has(server.latest_request(), "Proxy-Authorization: Basic YWRhOnNlc2FtZQ=="));
}

BOOST_FIXTURE_TEST_CASE(the_guard_judges_the_proxy_and_the_addresses_behind_it, routed_client) {
  use_server_as_proxy();
  BOOST_TEST(ask("http://127.0.0.2/").blocked_address == "127.0.0.2");
  BOOST_TEST(ask("http://0x7f.3/").blocked_address == "127.0.0.3");
  way.policy = {};
  BOOST_TEST(has(ask("http://localhost/").body, "is not public (loopback)"));
  const auto refused = ask("http://receiver.invalid/");
  BOOST_TEST(refused.blocked_address == "127.0.0.1");
  BOOST_TEST(has(refused.body, "the proxy's address 127.0.0.1 is not public"));
  BOOST_TEST(server.connections_peak() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_failure_to_connect_names_the_proxy_setting_that_applies, routed_client) {
  use_server_as_proxy();
  const auto no_tunnel = ask("https://receiver.invalid/");
  BOOST_TEST(has(no_tunnel.body, "the channel's setting proxy"), no_tunnel.body);
  BOOST_TEST(!no_tunnel.may_have_arrived);
  server.stop();
  way.is_cluster_proxy = true;
  BOOST_TEST(has(ask("http://receiver.invalid/").body, "notification_proxy"));
  way.proxy.reset();
  BOOST_TEST(has(ask(server.url("/ok")).body, "If this network needs a proxy"));
}

BOOST_FIXTURE_TEST_CASE(a_certificate_is_trusted_only_by_the_channel_that_says_so, routed_client) {
  const identity authority({.name = "Home", .is_authority = true});
  const identity own({.name = "127.0.0.1"}, &authority);
  const tls_server receiver({.who = &own, .chain = {}});
  const auto is_refused = [&] {
    const auto words = ask(receiver.url()).body;
    return has(words, "ca_certificate") && has(words, "skip_verification");
  };
  BOOST_TEST(is_refused());
  for (const auto* trusted : {&authority, &own}) {
    way.ca_certificate = pem_of(*trusted);
    BOOST_TEST(ask(receiver.url()).status == 200);
    by = notify::make_transport(is_stopping);  // The server takes one connection at a time.
  }
  way.ca_certificate = pem_of(identity({.name = "Other", .is_authority = true}));
  BOOST_TEST(is_refused());
  way.ca_certificate.clear();
  way.skips_verification = true;
  BOOST_TEST(ask(receiver.url()).status == 200);
  way.skips_verification = false;  // The connection that was kept must not be used now.
  BOOST_TEST(is_refused());
}

BOOST_FIXTURE_TEST_CASE(a_request_goes_with_the_method_that_it_names, routed_client) {
  for (const std::string method : {"GET", "PUT", "PATCH", "DELETE", "HEAD"}) {
    BOOST_TEST(ask(server.url("/status/204"), method).status == 204);
    BOOST_TEST(server.latest_request().starts_with(method + " /status/204 "));
  }
  BOOST_TEST(ask(server.url("/ok"), "GET / HTTP/1.1\r\n").status == 0);
  BOOST_TEST(server.requests() == 5u);
}

BOOST_FIXTURE_TEST_CASE(silence_and_half_an_answer_leave_a_doubt_but_a_bare_close_does_not,
                        routed_client) {
  BOOST_TEST(ask(server.url("/truncated")).may_have_arrived);
  BOOST_TEST(!ask(server.url("/empty")).may_have_arrived);
  BOOST_TEST(!ask(server.url("/reset")).may_have_arrived);
  by = notify::make_transport(is_stopping, {.request = 1s});
  BOOST_TEST(ask(server.url("/silent")).may_have_arrived);
}

BOOST_AUTO_TEST_SUITE_END()
