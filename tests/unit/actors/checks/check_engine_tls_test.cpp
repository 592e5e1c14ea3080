#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include <boost/test/unit_test.hpp>

#include "actors/checks/tls_trust.hpp"
#include "engine_fixture.hpp"
#include "tests/support/servers/dns_server.hpp"
#include "tests/support/servers/odd_server.hpp"
#include "tests/support/servers/tls_server.hpp"
#include "tests/support/temporary_directory.hpp"

namespace statushive::checks {

BOOST_AUTO_TEST_SUITE(check_engine_tls_test)

namespace {

using std::chrono::hours;
using std::chrono::milliseconds;
using tests::identity;
using tests::running_engine;
using tests::tls_server;
using enum failure_reason;

constexpr hours day{24};

/// An authority that the engine trusts, and servers with certificates of it.
struct trusted_world {
  trusted_world() {
    root.save(directory / "ca.pem");
    settings.ca_file = directory / "ca.pem";
  }

  [[nodiscard]] check_outcome check_server(const tls_server::options& how,
                                           milliseconds timeout = std::chrono::seconds(20)) {
    const tls_server server(how);
    running_engine running(settings);
    auto outcome = running.run(server.url(), timeout);
    BOOST_TEST_MESSAGE(outcome.message);
    return outcome;
  }
  [[nodiscard]] check_outcome check_certificate(const identity& who,
                                                std::vector<const identity*> chain = {}) {
    tls_server::options how;
    how.who = &who;
    how.chain = std::move(chain);
    return check_server(how);
  }

  identity root{{.name = "Test Root", .is_authority = true}};
  identity good{{.name = "127.0.0.1"}, &root};
  tests::temporary_directory directory;
  check_engine::options settings;
};

BOOST_FIXTURE_TEST_CASE(a_good_certificate_is_up, trusted_world) {
  const auto outcome = check_certificate(good);
  BOOST_TEST(outcome.result == check_result::up, outcome.message);
  BOOST_TEST(outcome.status_code.value_or(0) == 200);
}

BOOST_FIXTURE_TEST_CASE(a_good_certificate_is_not_trusted_without_its_authority, trusted_world) {
  const identity other({.name = "Other Root", .is_authority = true});
  other.save(directory / "other.pem");
  settings.ca_file = directory / "other.pem";
  BOOST_TEST(check_certificate(good).reason == tls_chain_incomplete);
  BOOST_TEST(check_certificate(good, {&root}).reason == tls_untrusted_root);
}

BOOST_FIXTURE_TEST_CASE(an_expired_certificate_says_since_when, trusted_world) {
  const identity expired({.name = "127.0.0.1", .valid_from = -10 * day, .valid_until = -3 * day},
                         &root);
  const auto outcome = check_certificate(expired);
  BOOST_TEST(outcome.reason == tls_expired);
  BOOST_TEST(outcome.result == check_result::down);
  BOOST_TEST(outcome.message.ends_with("expired 3 days ago"), outcome.message);
}

BOOST_FIXTURE_TEST_CASE(an_expired_intermediate_is_not_the_servers_own_expiry, trusted_world) {
  const identity middle({.name = "Old Middle",
                         .valid_from = -10 * day,
                         .valid_until = -2 * day,
                         .is_authority = true},
                        &root);
  const identity leaf({.name = "127.0.0.1"}, &middle);
  BOOST_TEST(check_certificate(leaf, {&middle}).reason == tls_chain_expired);
}

BOOST_FIXTURE_TEST_CASE(an_intermediate_must_be_sent, trusted_world) {
  const identity middle({.name = "Middle", .is_authority = true}, &root);
  const identity leaf({.name = "127.0.0.1"}, &middle);
  BOOST_TEST(check_certificate(leaf, {&middle}).result == check_result::up);
  BOOST_TEST(check_certificate(leaf).reason == tls_chain_incomplete);
}

BOOST_FIXTURE_TEST_CASE(a_certificate_of_the_future_is_not_valid_yet, trusted_world) {
  const identity early({.name = "127.0.0.1", .valid_from = 2 * day, .valid_until = 9 * day}, &root);
  BOOST_TEST(check_certificate(early).reason == tls_not_yet_valid);
}

BOOST_FIXTURE_TEST_CASE(a_self_signed_certificate_is_named_so, trusted_world) {
  const identity lonely({.name = "127.0.0.1"});
  BOOST_TEST(check_certificate(lonely).reason == tls_self_signed);
}

BOOST_FIXTURE_TEST_CASE(a_certificate_for_another_host_does_not_fit, trusted_world) {
  const identity other({.name = "other.test"}, &root);
  const auto outcome = check_certificate(other);
  BOOST_TEST(outcome.reason == tls_hostname_mismatch);
  BOOST_TEST(outcome.message.ends_with("is not for 127.0.0.1"), outcome.message);
}

BOOST_FIXTURE_TEST_CASE(the_name_in_the_url_is_what_a_certificate_must_be_for, trusted_world) {
  tests::dns_server names;
  names.add("good.test",
            {"127.0.0.1", "127.0.0.2"});  // Two, so that libcurl knows them by another name.
  names.add("bad.test", {"127.0.0.1"});
  settings.dns_servers = names.address();
  const identity named({.name = "good.test"}, &root);
  tls_server::options how;
  how.who = &named;
  const tls_server server(how);
  running_engine running(settings, {"127.0.0.0/8"});
  const auto up = running.run(server.url("good.test"));
  BOOST_TEST(up.result == check_result::up, up.message);
  BOOST_TEST(running.run(server.url("bad.test")).reason == tls_hostname_mismatch);
}

BOOST_FIXTURE_TEST_CASE(a_chain_that_was_good_vouches_for_no_other_chain_or_host, trusted_world) {
  const identity middle({.name = "Test Middle", .is_authority = true}, &root);
  const identity own({.name = "127.0.0.1"}, &middle);
  const tls_server whole({.who = &own, .chain = {&middle}});
  const tls_server bare({.who = &own, .chain = {}});
  running_engine running(settings);
  for (int round = 0; round < 2; ++round) {
    const auto outcome = running.run(whole.url());
    BOOST_TEST((outcome.result == check_result::up && outcome.certificate), outcome.message);
    BOOST_TEST(running.run(bare.url()).reason == tls_chain_incomplete);
    BOOST_TEST(running.run(whole.url("localhost")).reason == tls_hostname_mismatch);
  }
}

BOOST_FIXTURE_TEST_CASE(a_port_without_tls_says_so, trusted_world) {
  tests::odd_server plain;
  running_engine running(settings);
  const auto outcome = running.run("https://127.0.0.1:" + std::to_string(plain.port()) + "/ok");
  BOOST_TEST(outcome.reason == tls_not_tls, outcome.message);
}

BOOST_FIXTURE_TEST_CASE(old_versions_of_tls_are_refused, trusted_world) {
  tls_server::options how;
  how.who = &good;
  how.version_max = TLS1_1_VERSION;
  const auto outcome = check_server(how);
  BOOST_TEST(outcome.reason == tls_version, outcome.message);
  how.version_max = TLS1_2_VERSION;
  BOOST_TEST(check_server(how).result == check_result::up);
}

BOOST_FIXTURE_TEST_CASE(a_silent_peer_is_a_timeout_of_tls, trusted_world) {
  tls_server::options how;
  how.who = &good;
  how.is_silent = true;
  const auto outcome = check_server(how, milliseconds(400));
  BOOST_TEST(outcome.reason == tls_timeout, outcome.message);
  // The deadline runs from before the transfer, whose time this is.
  BOOST_TEST(outcome.response_time.count() >= 350);
  BOOST_TEST(outcome.response_time.count() <= 650);
}

BOOST_FIXTURE_TEST_CASE(a_peer_that_hangs_up_fails_the_handshake, trusted_world) {
  tls_server::options how;
  how.who = &good;
  how.is_closing = true;
  const auto reason = check_server(how).reason;
  // Which of both the client sees depends on whether its first bytes were read.
  BOOST_TEST((reason == tls_handshake || reason == connection_reset), reason);
}

BOOST_FIXTURE_TEST_CASE(a_response_may_end_with_the_connection_alone, trusted_world) {
  tls_server::options how;
  how.who = &good;
  how.is_rude = true;
  const auto outcome = check_server(how);
  BOOST_TEST(outcome.result == check_result::up, outcome.message);
}

BOOST_FIXTURE_TEST_CASE(a_demanded_client_certificate_is_named, trusted_world) {
  tls_server::options how;
  how.who = &good;
  how.is_asking_for_certificate = true;
  const auto outcome = check_server(how);
  BOOST_TEST(outcome.reason == tls_client_cert_required, outcome.message);
}

BOOST_FIXTURE_TEST_CASE(without_authorities_a_check_says_nothing_about_the_target, trusted_world) {
  settings.ca_file = directory / "missing.pem";
  const auto outcome = check_certificate(good);
  BOOST_TEST(outcome.reason == internal);
  BOOST_TEST(outcome.result == check_result::no_data);
  std::ofstream(directory / "empty.pem") << "no certificate\n";
  settings.ca_file = directory / "empty.pem";
  BOOST_TEST(check_certificate(good).reason == internal);
}

/// A context as a connection has it.
struct attached {
  explicit attached(const tls_trust& trust) { BOOST_TEST(trust.attach(context.get(), verdict)); }
  certificate_verdict verdict;
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context{SSL_CTX_new(TLS_client_method()),
                                                                  &SSL_CTX_free};
};

BOOST_FIXTURE_TEST_CASE(a_connection_agrees_to_what_browsers_do, trusted_world) {
  const attached with(tls_trust(directory / "ca.pem"));
  BOOST_TEST((SSL_CTX_get_options(with.context.get()) & SSL_OP_LEGACY_SERVER_CONNECT) != 0U);
  const auto* const offered = SSL_CTX_get_ciphers(with.context.get());
  BOOST_TEST(sk_SSL_CIPHER_num(offered) > 10);
  for (int i = 0; i < sk_SSL_CIPHER_num(offered); ++i) {
    const auto* const one = sk_SSL_CIPHER_value(offered, i);
    BOOST_TEST(SSL_CIPHER_get_kx_nid(one) != NID_kx_dhe, SSL_CIPHER_get_name(one));
  }
}

BOOST_FIXTURE_TEST_CASE(a_new_authority_counts_from_the_next_check_on, trusted_world) {
  const identity another({.name = "Another Root", .is_authority = true});
  const std::string file = directory / "trusted.pem";
  another.save(file);
  tls_trust trust(file);
  event_loop loop;
  transfer_set transfers(loop, trust);
  tls_server::options how;
  how.who = &good;
  const tls_server server(how);
  const auto policy = tests::policy_allowing({"127.0.0.1"});
  const auto status = [&] {
    return tests::run_all(loop, transfers, {tests::spec_for(server.url(), policy)})[0].status;
  };
  BOOST_TEST(status() == 0);
  root.save(file);
  trust.refresh();
  BOOST_TEST(status() == 200);
  another.save(file);
  trust.refresh();
  BOOST_TEST(status() == 0);
}

BOOST_FIXTURE_TEST_CASE(authorities_may_be_in_a_directory_that_the_environment_names,
                        trusted_world) {
  const auto hashed = std::filesystem::path(directory / "hashed");
  std::filesystem::create_directory(hashed);
  std::array<char, 16> name{};
  std::snprintf(name.data(), name.size(), "%08lx.0", X509_subject_name_hash(root.certificate()));
  root.save(hashed / name.data());
  const char* const before = std::getenv("SSL_CERT_DIR");
  const std::string kept = before != nullptr ? before : "";
  BOOST_REQUIRE(setenv("SSL_CERT_DIR", hashed.c_str(), 1) == 0);
  settings.ca_file.clear();
  const auto outcome = check_certificate(good);
  before != nullptr ? setenv("SSL_CERT_DIR", kept.c_str(), 1) : unsetenv("SSL_CERT_DIR");
  BOOST_TEST(outcome.result == check_result::up, outcome.message);
}

BOOST_FIXTURE_TEST_CASE(changed_authorities_are_read_again, trusted_world) {
  const auto known = [](const tls_trust& trust) {
    const attached with(trust);
    return sk_X509_OBJECT_num(X509_STORE_get0_objects(SSL_CTX_get_cert_store(with.context.get())));
  };
  const std::string file = directory / "later.pem";
  tls_trust trust(file);
  BOOST_TEST(!trust.is_loaded());
  root.save(file);
  trust.refresh();
  BOOST_TEST(trust.is_loaded());
  BOOST_TEST(known(trust) == 1);
  const identity another({.name = "Another Root", .is_authority = true});
  another.save(directory / "another.pem");
  std::ofstream(file, std::ios::app) << std::ifstream(directory / "another.pem").rdbuf();
  trust.refresh();
  BOOST_TEST(known(trust) == 2);
  std::filesystem::remove(file);
  trust.refresh();
  BOOST_TEST(known(trust) == 2);
}

BOOST_FIXTURE_TEST_CASE(a_directory_without_a_certificate_under_a_hashed_name_has_no_authorities,
                        trusted_world) {
  namespace fs = std::filesystem;
  const auto hashed = fs::path(directory / "hashed");
  BOOST_TEST(!holds_authorities(hashed));
  fs::create_directory(hashed);
  BOOST_TEST(!holds_authorities(hashed));
  const auto good_file = fs::path(directory / "ca.pem");
  fs::copy_file(good_file, hashed / "ca.pem");
  BOOST_TEST(!holds_authorities(hashed));
  std::ofstream(hashed / "0a1b2c3d.0") << "no certificate\n";
  fs::create_symlink("nowhere", hashed / "0a1b2c3d.1");
  BOOST_TEST(!holds_authorities(hashed));
  fs::create_symlink(good_file, hashed / "0a1b2c3d.2");
  BOOST_TEST(holds_authorities(hashed));
}

BOOST_FIXTURE_TEST_CASE(the_systems_authorities_do_not_know_ours, trusted_world) {
  settings.ca_file.clear();
  BOOST_TEST(check_certificate(good).reason == tls_chain_incomplete);
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::checks
