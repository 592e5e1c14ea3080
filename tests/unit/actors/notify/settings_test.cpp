#include "actors/channels/settings.hpp"

#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(settings_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using namespace channels;

namespace {

result<json::object> with(const std::string& type, const std::string& name,
                          const json::value& value) {
  auto given = example_settings(type);
  given[name] = value;
  return changed_settings(built_in().at(type), {}, given, {});
}

}  // namespace

BOOST_AUTO_TEST_CASE(every_example_is_taken) {
  for (const auto& [name, type] : built_in()) {
    json::object all;
    for (const auto& one : type.settings)
      all[one.name] = one.example;
    const auto taken = changed_settings(type, {}, all, {});
    BOOST_REQUIRE_MESSAGE(taken.has_value(), name);
    BOOST_TEST(taken->size() == type.settings.size(), name);
  }
}

BOOST_AUTO_TEST_CASE(settings_are_taken_as_people_paste_them) {
  const std::array<std::string, 4> rows[] = {
      {"gotify", "token", " abc\r\n", "abc"},
      {"webhook", "url", " <https://ops.example/a b>", "https://ops.example/a%20b"},
      {"webhook", "headers", "A: 1\r\nB: x:y", R"({"A":"1","B":"x:y"})"},
      {"twilio", "to", "+49 (0)171 555-0100; 0033 6.39.98.00.00,",
       R"(["+491715550100","+33639980000"])"},
      {"email", "to", R"("Doe, Ana" <ana@a.example>; bo@a.example, bo@a.example)",
       R"(["ana@a.example","bo@a.example"])"},
      {"email", "host", "SMTP.Example.", "smtp.example"},
      {"email", "port", " 465", "465"},
      {"email", "security", "STARTTLS", "starttls"},
      {"ntfy", "server", "", "https://ntfy.sh"}};
  for (const auto& [type, name, typed, meant] : rows)
    BOOST_TEST(text_in(with(type, name, json::string(typed)).value(), name) == meant);
  BOOST_TEST(with("telegram", "chat", -100123)->at("chat").is_string());
}

BOOST_AUTO_TEST_CASE(a_wrong_setting_is_refused_with_its_name_and_an_example) {
  const std::array<std::string, 4> rows[] = {
      {"slack", "url", "https://secret.example/",
       "is not acceptable, allowed is an http or https URL without a password, such as "
       "https://hooks.slack.com/"},
      {"slack", "url", "", "is missing"},
      {"slack", "uri", "x", "has no setting"},
      {"email", "to", "b@a.example>\r\nRCPT TO:<c@a.example", "such as ops@acme.example"},
      {"email", "port", "70000", "allowed is 1 to 65535"},
      {"email", "host", "smtp.example:25", "without a port"},
      {"gotify", "token", "a\r\nHost: b", "one line"},
      {"gotify", "token", std::string(9000, 'x'), "has 9000 bytes, allowed are 8192"},
      {"twilio", "from", "0171 5550100", "country code"},
      {"webhook", "url", "http://127.1/", "is at 127.0.0.1"},
      {"webhook", "headers", R"({"A":"1\r\nB: 2"})", "headers"},
      {"webhook", "headers", "Content-Length: 0", "headers"},
      {"webhook", "secret", "hunter2", "whsec_"},
      {"webhook", "body", R"({"a":"{channel.secret}"})", "which is no value"}};
  for (const auto& [type, name, typed, words] : rows) {
    const auto taken = with(type, name, json::string(typed));
    BOOST_REQUIRE_MESSAGE(!taken, typed);
    BOOST_TEST(taken.failure().field() == "settings." + name);
    BOOST_TEST(has(taken.failure().message(), words), taken.failure().message());
  }
}

BOOST_AUTO_TEST_CASE(a_password_goes_to_no_other_server_and_never_in_clear_text) {
  const auto& type = built_in().at("email");
  const auto stored = *with("email", "password", "hunter22");
  BOOST_TEST(text_in(*changed_settings(type, stored, {{"port", 25}}, {}), "password") ==
             "hunter22");
  BOOST_TEST(changed_settings(type, stored, {{"host", "other.example"}}, {}).failure().field() ==
             "settings.password");
  BOOST_TEST(!changed_settings(type, stored, {{"host", "other.example"}, {"password", nullptr}}, {})
                  ->contains("password"));
  BOOST_TEST(changed_settings(type, stored, {{"security", "none"}}, {}).failure().field() ==
             "settings.security");
}

BOOST_AUTO_TEST_SUITE_END()
