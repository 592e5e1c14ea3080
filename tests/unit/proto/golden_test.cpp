#include <cstdlib>
#include <fstream>
#include <sstream>

#include <boost/test/unit_test.hpp>

#include "samples.hpp"

BOOST_AUTO_TEST_SUITE(golden_test)

using namespace statushive;
using namespace statushive::tests;

namespace {

/// Lines of 32 bytes in hexadecimal.
std::string hex_of(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text;
  for (size_t i = 0; i < bytes.size(); ++i) {
    const auto byte = static_cast<unsigned char>(bytes[i]);
    text += digits[byte >> 4];
    text += digits[byte & 15];
    if (i % 32 == 31 || i + 1 == bytes.size()) text += '\n';
  }
  return text;
}

std::string bytes_of(std::string_view hex) {
  std::string bytes;
  std::string pair;
  for (const char c : hex) {
    if (c == '\n') continue;
    pair += c;
    if (pair.size() < 2) continue;
    bytes += static_cast<char>(std::stoi(pair, nullptr, 16));
    pair.clear();
  }
  return bytes;
}

std::string path_of(const std::string& name) {
  return std::string(STATUSHIVE_GOLDEN_DIRECTORY) + "/records/" + name + ".hex";
}

/// The bytes in a golden file, which must be the ones that this build writes.
/// STATUSHIVE_UPDATE_GOLDEN=1 writes the file anew: only for a new type, or when a sample gets new
/// fields. Then the bytes of before, which are on disks, go to a folder of their own.
std::string golden_bytes(const std::string& name, const std::string& written) {
  const auto path = path_of(name);
  if (std::getenv("STATUSHIVE_UPDATE_GOLDEN") != nullptr) {
    std::ofstream(path) << hex_of(written);
  }
  std::ifstream file(path);
  BOOST_REQUIRE(file.is_open());
  std::stringstream content;
  content << file.rdbuf();
  BOOST_TEST(hex_of(written) == content.str(), name << " differs from " << path);
  return bytes_of(content.str());
}

template <class Value, class Decode>
void expect_golden(const std::string& name, const Value& value, Decode decode) {
  const auto decoded = decode(golden_bytes(name, encode(value)));
  BOOST_REQUIRE(decoded.has_value());
  BOOST_TEST((*decoded == value), name);
}

}  // namespace

BOOST_AUTO_TEST_CASE(stored_resources_have_the_bytes_that_are_on_disks) {
  expect_golden("account", sample_account(), decode<account>);
  expect_golden("user", sample_user(), decode<user>);
  expect_golden("profile", sample_profile(), decode<profile>);
  expect_golden("api_key", sample_api_key(), decode<api_key>);
  expect_golden("session", sample_session(), decode<session>);
  expect_golden("shard", sample_shard(), decode<shard>);
  expect_golden("member", sample_member(), decode<member>);
  expect_golden("settings", sample_settings(), decode<settings>);
  expect_golden("monitor", sample_monitor(), decode<monitor>);
  expect_golden("transition_record", sample_transition_record(), decode<transition_record>);
  expect_golden("incident", sample_incident(), decode<incident>);
  expect_golden("incident_update", sample_incident_update(), decode<incident_update>);
  expect_golden("incident_template", sample_incident_template(), decode<incident_template>);
  expect_golden("status_page", sample_status_page(), decode<status_page>);
  expect_golden("audit_record", sample_audit_record(), decode<audit_record>);
  expect_golden("idempotency_record", sample_idempotency_record(), decode<idempotency_record>);
}

BOOST_AUTO_TEST_CASE(commands_have_the_bytes_that_are_in_logs) {
  for (const auto& one : sample_commands()) {
    expect_golden("command_" + std::string(name_of(one.body)), one, decode_command);
  }
}

BOOST_AUTO_TEST_CASE(events_have_the_bytes_that_are_on_disks) {
  for (const auto& one : sample_events()) {
    expect_golden("event_" + std::string(name_of(one.body)), one, decode<event>);
  }
}

BOOST_AUTO_TEST_CASE(answers_have_the_bytes_that_are_on_disks) {
  const auto refusal = sample_refusal();
  const auto refused = decode_command_result(golden_bytes("answer_refused", encode(refusal)));
  BOOST_TEST((refused->failure() == refusal.failure()));
  const command_result success = encode(sample_account());
  const auto done = decode_command_result(golden_bytes("answer_done", encode(success)));
  BOOST_TEST(done->value() == success.value());
}

BOOST_AUTO_TEST_CASE(what_came_with_several_nodes_has_the_bytes_that_are_on_disks) {
  expect_golden("join_token", sample_join_token(), decode<join_token>);
  expect_golden("cluster_authority", sample_authority(), decode<cluster_authority>);
  expect_golden("v2/member", sample_new_member(), decode<member>);
  expect_golden("v2/shard", sample_assigned_shard(), decode<shard>);
  expect_golden("v2/monitor", sample_confirmed_monitor(), decode<monitor>);
  expect_golden("v2/transition_record", sample_confirmed_transition(), decode<transition_record>);
  for (const auto& one : sample_commands_of_several_nodes()) {
    expect_golden("v2/command_" + std::string(name_of(one.body)), one, decode_command);
  }
}
BOOST_AUTO_TEST_CASE(notifications_have_the_bytes_that_are_on_disks) {
  expect_golden("notifications/notification", sample_notification(), decode<notification>);
  expect_golden("notifications/alert", sample_alert(), decode<alert>);
  for (const auto& one : sample_commands_of_notifications())
    expect_golden("notifications/" + std::string(name_of(one.body)), one, decode_command);
}

BOOST_AUTO_TEST_CASE(a_merge_keeps_its_bytes) {
  expect_golden("incidents/merge_incidents", sample_merge(), decode_command);
}

BOOST_AUTO_TEST_CASE(a_second_factor_keeps_its_bytes) {
  expect_golden("accounts/set_second_factor", sample_second_factor(), decode_command);
}

BOOST_AUTO_TEST_CASE(a_late_outage_keeps_its_bytes) {
  expect_golden("incidents/record_late_outage", sample_late_outage(), decode_command);
}

BOOST_AUTO_TEST_CASE(a_push_keeps_its_bytes) {
  expect_golden("checks/record_push", sample_push(), decode_command);
}

BOOST_AUTO_TEST_SUITE_END()
