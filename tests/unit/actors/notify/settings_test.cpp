#include "actors/channels/settings.hpp"

#include <random>

#include <boost/test/unit_test.hpp>

#include "actors/channels/common_settings.hpp"
#include "actors/channels/mail.hpp"
#include "actors/channels/requests.hpp"
#include "actors/channels/warnings.hpp"
#include "notifying_cluster.hpp"
#include "tests/support/dice.hpp"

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

const std::string authority = R"(-----BEGIN CERTIFICATE-----
MIIBbzCCARWgAwIBAgIUFyBJAx/q+SuP7gc3cV3mk8xEH3YwCgYIKoZIzj0EAwIw
DTELMAkGA1UEAwwCY2EwHhcNMjYxMjI2MDY0NTEzWhcNMjYxMjI3MDY0NTEzWjAN
MQswCQYDVQQDDAJjYTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABKXdyNTDnooE
F5rmcpa+RXsZaoZoBgYLP7VgMo9gK6kar+hCUQPU/GtAWKJEVP2pUnp/g619XrJc
6bk2bNijOWSjUzBRMB0GA1UdDgQWBBSog0FJo/SewYSo42+kX3z+wgIUWzAfBgNV
HSMEGDAWgBSog0FJo/SewYSo42+kX3z+wgIUWzAPBgNVHRMBAf8EBTADAQH/MAoG
CCqGSM49BAMCA0gAMEUCIQCSJBc1CDO669G6JL9xopX2cvbNOS56nG1aCaYytngZ
iQIgTII5mfpTy2aNDWvON9zu87pYKVyrrHnKK3zhYiBSFGg=
-----END CERTIFICATE-----
)";

std::string replaced(std::string text, const std::string& part, const std::string& by) {
  for (size_t at = 0; (at = text.find(part, at)) != text.npos; at += by.size())
    text.replace(at, part.size(), by);
  return text;
}

std::string warnings(const std::string& type, const std::string& name, const std::string& value,
                     const std::string& server = "https://status.example") {
  std::string all;
  for (const auto& one :
       warnings_about(built_in().at(type), with(type, name, json::string(value)).value(), server))
    all += one;
  return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(every_setting_has_a_description_and_an_example_that_is_taken) {
  for (const auto& [name, type] : built_in()) {
    json::object all;
    for (const auto& one : type.settings) {
      all[one.name] = one.kind == setting_kind::certificate ? authority : one.example;
      BOOST_TEST(one.description.ends_with('.'), name << '.' << one.name);
      BOOST_TEST(!(one.is_required && one.is_advanced), name << '.' << one.name);
    }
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
      {"slack", "url", "ftp://secret.example/",
       "is not acceptable, allowed is an http or https URL without a password, such as "
       "https://hooks.slack.com/"},
      {"webhook", "url", "https://ops:pw@a.example/", "Authorization header into headers"},
      {"ntfy", "server", "https://ops:pw@a.example/", "set user and password"},
      {"telegram", "token", "1:a/../b", "without spaces or slashes"},
      {"signal", "to", "groups", "group ids"},
      {"email", "ehlo_name", "a b", "allowed is a host name"},
      {"ntfy", "skip_verification", "maybe", "true or false"},
      {"ntfy", "proxy", "ftp://proxy.example", "http://"},
      {"ntfy", "proxy", "socks5://127.0.0.1", "is at 127.0.0.1"},
      {"ntfy", "title_template", "é {nme}", "has {nme} at character 3, which is no placeholder"},
      {"ntfy", "title_template", "{channel.token}", "; an example is {sign} {monitor.name}"},
      {"ntfy", "text_template", "a {title", "at character 3, which is not closed"},
      {"ntfy", "text_template", "{{ name }}", "at character 1, but a placeholder has single"},
      {"ntfy", "text_template", "{title|raw}", "whose filter is unknown"},
      {"webhook", "body", R"({"a": {title}})", "is not valid JSON at character 8; an example"},
      {"webhook", "body", R"({"a": "{titel}"})", "at character 8; an example"},
      {"webhook", "query", "[1]", "must be a JSON object"},
      {"ntfy", "ca_certificate", "/etc/ca.pem", "has no BEGIN line of a certificate at line 1"},
      {"ntfy", "ca_certificate", "\n" + authority.substr(0, 99), "without an END line at line 2"},
      {"ntfy", "ca_certificate", "#\n#\n" + replaced(authority, "MII", "AAA"),
       "has a damaged certificate at line 3; allowed is the content of a PEM file, such as"},
      {"ntfy", "ca_certificate", authority + "-----BEGIN PRIVATE KEY-----\n", "has a key"},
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
  BOOST_TEST(text_in(*changed_settings(type, stored, {{"port", 587}}, {}), "password") ==
             "hunter22");
  BOOST_TEST(changed_settings(type, stored, {{"port", 25}}, {}).failure().field() ==
             "settings.password");
  BOOST_TEST(changed_settings(type, stored, {{"host", "other.example"}}, {}).failure().field() ==
             "settings.password");
  BOOST_TEST(!changed_settings(type, stored, {{"host", "other.example"}, {"password", nullptr}}, {})
                  ->contains("password"));
  BOOST_TEST(changed_settings(type, stored, {{"security", "none"}}, {}).failure().field() ==
             "settings.security");
}

BOOST_AUTO_TEST_CASE(a_secret_is_asked_for_again_when_a_proxy_could_read_it) {
  const auto& type = built_in().at("gotify");
  const auto* const proxy = "http://proxy.example";
  const auto asks = [&](const json::object& stored, const json::object& given) {
    const auto after = changed_settings(type, stored, given, {});
    return !after && after.failure().field() == "settings.token";
  };
  const auto direct = *with("gotify", "server", "https://a.example");
  BOOST_TEST(!asks(direct, {{"proxy", proxy}}));
  BOOST_TEST(!asks(direct, {{"ca_certificate", authority}}));
  BOOST_TEST(asks(direct, {{"proxy", proxy}, {"skip_verification", true}}));
  BOOST_TEST(asks(*with("gotify", "proxy", proxy), {{"ca_certificate", authority}}));
  BOOST_TEST(asks(*with("gotify", "server", "http://a.example"), {{"proxy", proxy}}));
}

BOOST_AUTO_TEST_CASE(what_providers_hand_out_is_taken_without_a_warning) {
  const std::array<std::string, 3> rows[] = {
      {"teams", "url", "https://a.5.environment.api.high.powerplatform.microsoft.us:443/x?sig=a"},
      {"slack", "url", "https://hooks.slack-gov.com/services/T0/B0/abc"},
      {"discord", "url", "https://discord.com/api/webhooks/123/abc?thread_id=456"},
      {"matrix", "room", "#ops:matrix.example"},
      {"signal", "to", "group.YWJj/2Vm+w=="},
      {"ntfy", "token", "tk_StatusHive_alerts-0123456789A"},
      {"twilio", "from", "1Password"}};
  for (const auto& [type, name, value] : rows)
    BOOST_TEST(warnings(type, name, value) == "", value);
}

BOOST_AUTO_TEST_CASE(what_is_unusual_is_taken_with_a_warning_that_has_no_secret) {
  const auto unusual = warnings("slack", "url", "https://secret.example/");
  BOOST_TEST((has(unusual, "The setting url") && !has(unusual, "secret.example")), unusual);
  BOOST_TEST(has(warnings("pushover", "user", "short"), "The setting user"));
  BOOST_TEST(has(warnings("opsgenie", "site", "opsgenie"), "5 April 2027"));
  BOOST_TEST(has(warnings("webhook", "url", "https://a.example/?t={title}"), "setting query"));
  BOOST_TEST(has(warnings("webhook", "body", R"({"a": "{{ msg }}"})"), "single braces"));
  BOOST_TEST(warnings("webhook", "body", R"({"a": {"b": "{text}"}})") == "");
  BOOST_TEST(has(warnings("ntfy", "skip_verification", "yes"), "not verified"));
  BOOST_TEST(has(warnings("ntfy", "title_template", "{monitor.name} is down"), "{state}"));
  BOOST_TEST(has(warnings("ntfy", "topic", "a", "http://localhost:8080"), "--public-url"));
  BOOST_TEST(warnings("ntfy", "topic", "a", "http://nas:8080") == "");
}

BOOST_AUTO_TEST_CASE(certificates_are_taken_with_any_line_ends_and_text_between_them) {
  const auto taken = [](const std::string& pem) {
    return text_in(with("email", "ca_certificate", json::string(pem)).value(), "ca_certificate");
  };
  BOOST_TEST(taken(replaced(authority, "\n", "\r\n")) == authority);
  BOOST_TEST(taken(replaced(authority, "\n", " ")) == authority);
  BOOST_TEST(taken("subject=ca\n" + authority + "# next\n" + authority) == authority + authority);
}

BOOST_AUTO_TEST_CASE(a_damaged_pem_text_is_refused_with_a_line_or_is_stable) {
  const auto seed = std::random_device()();
  BOOST_TEST_MESSAGE("seed " << seed);
  dice luck(seed);
  for (int round = 0; round < 200; ++round) {
    auto text = authority + authority;
    text.replace(luck.below(text.size()), luck.below(9),
                 text.substr(luck.below(30), luck.below(9)));
    const auto taken = with("ntfy", "ca_certificate", json::string(text));
    BOOST_TEST((taken ? *with("ntfy", "ca_certificate", taken->at("ca_certificate")) == *taken
                      : has(taken.failure().message(), " at line ")),
               text);
  }
}

BOOST_AUTO_TEST_CASE(the_greeting_has_the_ehlo_name_or_the_senders_domain) {
  BOOST_TEST(mail_server_in(*with("email", "ehlo_name", "mx.acme.example"))->url ==
             "smtp://smtp.example:587/mx.acme.example");
  BOOST_TEST(mail_server_in(*with("email", "from", "Acme <s@a.example>"))->url ==
             "smtp://smtp.example:587/a.example");
}

BOOST_AUTO_TEST_CASE(what_older_nodes_would_ignore_needs_the_new_feature_level) {
  const auto refusal = [](const std::string& type, const std::string& name,
                          const std::string& value, uint32_t level) {
    const auto known =
        check_level(built_in().at(type), with(type, name, json::string(value)).value(), level);
    return known ? std::string() : std::string(known.failure().reason());
  };
  const std::array<std::string, 3> needing[] = {{"slack", "proxy", "none"},
                                                {"slack", "mention", "@here"},
                                                {"email", "from", "A <a@a.example>"},
                                                {"matrix", "room", "#a:b"},
                                                {"webhook", "method", "GET"},
                                                {"webhook", "body", R"(["{monitor.tags}"])"},
                                                {"twilio", "from", "MG" + std::string(32, '0')}};
  for (const auto& [type, name, value] : needing) {
    BOOST_TEST(refusal(type, name, value, 8) == "feature_level_too_low", name);
    BOOST_TEST(refusal(type, name, value, reliable_alerts_level) == "", name);
  }
  const std::array<std::string, 3> known[] = {{"slack", "hide_target", "false"},
                                              {"matrix", "room", "!a:b"},
                                              {"twilio", "from", "MGM"},
                                              {"webhook", "body", R"(["{title}"])"}};
  for (const auto& [type, name, value] : known)
    BOOST_TEST(refusal(type, name, value, 8) == "", name);
  for (const auto& [name, type] : built_in()) {
    BOOST_TEST(
        check_level(type, *changed_settings(type, {}, example_settings(name), {}), 8).has_value(),
        name);
  }
}

BOOST_AUTO_TEST_CASE(an_own_type_keeps_its_checks_its_maps_and_fields_with_common_names) {
  channel_types all;
  BOOST_REQUIRE(read_types(R"([own]
label = "Own"
fields.proxy = { kind = "text", check = "[a-z]+" }
maps.space = { "*" = "mapped" }
[own.send]
url = "https://own.example/"
json = '{"via": "{channel.proxy}", "m": "{kind|space}"}')",
                           "own.toml", all)
                    .has_value());
  const auto& type = all.at("own");
  const auto settings = changed_settings(type, {}, {{"proxy", "paris"}}, {}).value();
  BOOST_TEST(common_setting(type, settings, "proxy") == "");
  BOOST_TEST(check_level(type, settings, 8).has_value());
  BOOST_TEST(requests_for(type, settings, {{"kind", "up"}}, {}).front().body ==
             R"({"via":"paris","m":"mapped"})");
  BOOST_TEST(has(changed_settings(type, {}, {{"proxy", "1"}}, {}).failure().message(),
                 "matches the pattern [a-z]+"));
}

BOOST_AUTO_TEST_SUITE_END()
