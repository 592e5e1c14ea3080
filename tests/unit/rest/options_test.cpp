#include "rest/daemon/options.hpp"

#include <fstream>
#include <map>

#include <boost/test/unit_test.hpp>

#include "rest/daemon/usage.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(options_test)

namespace {

using namespace statushive;
using rest::invocation;

struct fixture {
  std::map<std::string, std::string> environment;
  tests::temporary_directory directory;

  invocation read(std::vector<const char*> arguments) const {
    arguments.insert(arguments.begin(), "statushived");
    return rest::read_invocation(static_cast<int>(arguments.size()), arguments.data(),
                                 [&](const std::string& name) -> std::optional<std::string> {
                                   const auto found = environment.find(name);
                                   if (found == environment.end()) return {};
                                   return found->second;
                                 });
  }

  std::string file(const std::string& content) const {
    const auto path = directory / "statushive.toml";
    std::ofstream(path) << content;
    return path;
  }
};

bool mentions(const invocation& asked, const std::string& text) {
  return rest::mistakes_text(asked.mistakes).find(text) != std::string::npos;
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(options_suite, fixture)

BOOST_AUTO_TEST_CASE(only_the_data_directory_is_required) {
  const auto asked = read({"--data-dir", "d"});
  BOOST_TEST(asked.mistakes.empty());
  BOOST_TEST(asked.config.data_dir == "d");
  BOOST_TEST(asked.config.http.str() == "127.0.0.1:8080");
  BOOST_TEST(mentions(read({}), "--data-dir: is required"));
}

BOOST_AUTO_TEST_CASE(flags_win_over_the_environment_which_wins_over_the_file) {
  const auto path = file("data_dir = \"from-file\"\nhttp = \"127.0.0.1:1\"\nzone = \"file\"\n");
  environment = {{"STATUSHIVE_HTTP", "127.0.0.1:2"}, {"STATUSHIVE_ZONE", "environment"}};
  const auto asked = read({"--config", path.c_str(), "--zone", "flag"});
  BOOST_TEST(rest::mistakes_text(asked.mistakes) == "");
  BOOST_TEST(asked.config.data_dir == "from-file");
  BOOST_TEST(asked.config.http.str() == "127.0.0.1:2");
  BOOST_TEST(asked.config.zone == "flag");
}

BOOST_AUTO_TEST_CASE(a_repeatable_option_takes_flags_a_list_and_a_comma_separated_variable) {
  BOOST_TEST(read({"--data-dir", "d", "--allow-target", "10.0.0.0/8", "--allow-target", "::1"})
                 .config.allow_target->size() == 2u);
  environment["STATUSHIVE_ALLOW_TARGET"] = "10.0.0.0/8,127.0.0.1";
  BOOST_TEST(read({"--data-dir", "d"}).config.allow_target->size() == 2u);
  const auto path = file("allow_target = [\"10.0.0.0/8\"]\n");
  environment.clear();
  BOOST_TEST(read({"--data-dir", "d", "--config", path.c_str()}).config.allow_target->size() == 1u);
  BOOST_TEST(!read({"--data-dir", "d"}).config.allow_target.has_value());
}

BOOST_AUTO_TEST_CASE(ranges_may_stand_in_one_text_wherever_they_are_given) {
  const auto ranges = [](const invocation& asked) {
    std::string text = rest::mistakes_text(asked.mistakes);
    for (const auto& range : asked.config.allow_target.value_or(std::vector<cidr>()))
      text += range.str() + ' ';
    return text;
  };
  constexpr const char* both = "10.0.0.0/8, 192.168.0.0/16";
  constexpr const char* expected = "10.0.0.0/8 192.168.0.0/16 ";
  BOOST_TEST(ranges(read({"--data-dir", "d", "--allow-target", both})) == expected);
  environment["STATUSHIVE_ALLOW_TARGET"] = both;
  BOOST_TEST(ranges(read({"--data-dir", "d"})) == expected);
  environment["STATUSHIVE_ALLOW_TARGET"] = "";
  BOOST_TEST(read({"--data-dir", "d"}).config.allow_target->empty());
  environment.clear();
  const auto path = file("allow_targets = \"" + std::string(both) + "\"\n");
  BOOST_TEST(ranges(read({"--data-dir", "d", "--config", path.c_str()})) == expected);
}

BOOST_AUTO_TEST_CASE(options_are_taken_as_they_are_typed) {
  environment = {{"STATUSHIVE_HTTP", " 127.0.0.1:99 "},
                 {"STATUSHIVE_ADMIN_EMAIL", " ada@example.com\n"}};
  const auto path = file(
      "\xef\xbb\xbf"
      "data-dir = \"/tmp/x \"\r\nLOG_LEVEL = \"WARN\"\r\n");
  const auto asked = read({"--config", path.c_str(), "--default_plan", "Pro-Plus", "--log-format",
                           "JSON", "--node-name", "[a]"});
  BOOST_TEST(rest::mistakes_text(asked.mistakes) == "");
  BOOST_TEST(asked.config.data_dir == "/tmp/x");
  BOOST_TEST(asked.config.http.str() == "127.0.0.1:99");
  BOOST_TEST(asked.config.admin_email == "ada@example.com");
  BOOST_TEST((asked.config.log_level == log_level::warn));
  BOOST_TEST((asked.config.log_format == log_format::json));
  BOOST_TEST((asked.config.default_plan == plan::pro_plus));
  BOOST_TEST(asked.config.node_name == "[a]");
  BOOST_TEST(read({"--data-dir", "[x]"}).config.data_dir == "[x]");
}

BOOST_AUTO_TEST_CASE(all_mistakes_are_named_at_once) {
  environment["STATUSHIVE_LOG_LEVEL"] = "loud";
  const auto path = file("htttp = \"x\"\nlog_format = 3\n");
  const auto asked =
      read({"--config", path.c_str(), "--http", "127.0.0.1:99999", "--bogus", "--default-plan",
            "gold", "--allow-target", "10.0.0.1/8", "--zone", "a", "--zone", "b"});
  BOOST_TEST_MESSAGE(rest::mistakes_text(asked.mistakes));
  for (const auto* expected :
       {"STATUSHIVE_LOG_LEVEL: 'loud' is not one of", "htttp: is not a key",
        "log_format: '3' is not one of", "--http: '127.0.0.1:99999' is not HOST:PORT",
        "--bogus: is not an option", "--default-plan: 'gold'",
        "--allow-target: '10.0.0.1/8' has bits set", "--zone: is given 2 times",
        "--data-dir: is required"}) {
    BOOST_TEST(mentions(asked, expected), expected);
  }
}

BOOST_AUTO_TEST_CASE(a_file_that_is_missing_or_no_toml_is_a_mistake) {
  BOOST_TEST(mentions(read({"--data-dir", "d", "--config", "/nowhere/x.toml"}), "/nowhere/x.toml"));
  const auto path = file("data_dir = \n");
  BOOST_TEST(mentions(read({"--data-dir", "d", "--config", path.c_str()}), "line 1"));
  const auto alone = read({"--config", path.c_str()});
  BOOST_TEST(mentions(alone, "line 1"));
  BOOST_TEST(!mentions(alone, "is required"));
}

BOOST_AUTO_TEST_CASE(the_printed_configuration_reads_back_as_the_same) {
  const auto asked =
      read({"--data-dir", "d", "--http", "[::1]:9000", "--allow-target", "10.0.0.0/8",
            "--log-format", "json", "--log-level", "warn", "--default-plan", "pro"});
  const auto path = file(rest::config_text(asked.config));
  const auto again = read({"--config", path.c_str()});
  BOOST_TEST(rest::mistakes_text(again.mistakes) == "");
  BOOST_TEST(rest::config_text(again.config) == rest::config_text(asked.config));
  BOOST_TEST(again.config.http.str() == "[::1]:9000");
}

BOOST_AUTO_TEST_CASE(a_setting_of_the_cluster_that_is_not_given_is_not_printed) {
  const auto asked = read({"--data-dir", "d"});
  BOOST_TEST(rest::config_text(asked.config).find("allow_target") == std::string::npos);
  BOOST_TEST(rest::config_text(asked.config).find("default_plan") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(no_secret_is_printed) {
  environment["STATUSHIVE_ADMIN_PASSWORD"] = "correct horse";
  const auto asked = read({"--data-dir", "d"});
  BOOST_TEST(asked.config.admin_password == "correct horse");
  BOOST_TEST(rest::config_text(asked.config).find("horse") == std::string::npos);
  environment["STATUSHIVE_ADMIN_PASSWORD"] = "short";
  BOOST_TEST(mentions(read({"--data-dir", "d"}), "STATUSHIVE_ADMIN_PASSWORD"));
  BOOST_TEST(!mentions(read({"--data-dir", "d"}), "'short'"));
}

BOOST_AUTO_TEST_CASE(a_node_that_joins_names_itself_a_member_and_a_whole_token) {
  const auto token = "join_" + std::string(106, 'A') + "A";
  environment["STATUSHIVE_JOIN_TOKEN"] = token;
  const auto asked =
      read({"--data-dir", "d", "--cluster", "10.0.0.1:7400", "--join", "10.0.0.2:7400"});
  BOOST_TEST(rest::mistakes_text(asked.mistakes) == "");
  BOOST_TEST(asked.config.cluster->str() == "10.0.0.1:7400");
  BOOST_TEST(asked.config.join->str() == "10.0.0.2:7400");
  BOOST_TEST(asked.config.join_token == token);
  BOOST_TEST(rest::config_text(asked.config).find("join = '10.0.0.2:7400'") != std::string::npos,
             rest::config_text(asked.config));
  BOOST_TEST(rest::config_text(asked.config).find(token) == std::string::npos);

  environment["STATUSHIVE_JOIN_TOKEN"] = "join_secret";
  const auto mistaken = read({"--data-dir", "d", "--join", "10.0.0.2:7400"});
  BOOST_TEST(mentions(mistaken, "--cluster: is required with --join"));
  BOOST_TEST(mentions(mistaken, "--join-token: is not a whole join token"));
  BOOST_TEST(!mentions(mistaken, "join_secret"));
}

BOOST_AUTO_TEST_CASE(a_variable_may_name_a_file_that_has_its_value) {
  environment["STATUSHIVE_ADMIN_PASSWORD_FILE"] = file("\xef\xbb\xbf two spaces \r\nmore\n");
  BOOST_TEST(read({"--data-dir", "d"}).config.admin_password == " two spaces ");
  environment["STATUSHIVE_JOIN_TOKEN_FILE"] = "/absent";
  BOOST_TEST(mentions(read({"--data-dir", "d"}), "STATUSHIVE_JOIN_TOKEN_FILE: /absent cannot be"));
}

BOOST_AUTO_TEST_CASE(options_of_https_and_of_the_provider_say_what_they_lack) {
  const std::pair<std::vector<const char*>, std::string> cases[] = {
      {{"--tls-cert", "a", "--tls-cert", "b", "--tls-key", "k"}, "--tls-key: is given 1 times"},
      {{"--acme-domain", "a.example"}, "--redirect-http: is required"},
      {{"--acme-domain", "*.example"}, "'*.example' is no host name"},
      {{"--hsts-days", "1"}, "--hsts-days: needs --tls-cert"},
      {{"--hsts-days", "731"}, "'731' is not one of 0 to 730"},
      {{"--oidc-issuer", "http://id.example", "--oidc-client-id", "a"}, "is no https URL"},
      {{"--oidc-issuer", "https://id.example"}, "--oidc-client-id: and --oidc-issuer need"},
      {{"--oidc-role", "admin"}, "'admin' is not one of VALUE=viewer"}};
  for (const auto& [arguments, sentence] : cases)
    BOOST_TEST(mentions(read(arguments), sentence), sentence);
}

BOOST_AUTO_TEST_CASE(the_example_sets_nothing_and_each_of_its_lines_can_be_used) {
  auto text = rest::example_text();
  const auto untouched = read({"--data-dir", "d", "--config", file(text).c_str()});
  BOOST_TEST(rest::config_text(untouched.config) ==
             rest::config_text(read({"--data-dir", "d"}).config));
  for (const auto& option : config_options()) {
    if (option.name != "join-token") text.erase(text.find('#' + file_key(option) + " = "), 1);
  }
  environment["STATUSHIVE_CLUSTER_SECRET"] = std::string(32, 's');
  BOOST_TEST(rest::mistakes_text(read({"--config", file(text).c_str()}).mistakes) == "");
}

BOOST_AUTO_TEST_CASE(the_help_names_every_option) {
  for (const auto& option : config_options()) {
    BOOST_TEST(rest::help_text().find("--" + std::string(option.name) + ' ') != std::string::npos);
  }
  BOOST_TEST((read({"--help"}).wanted == invocation::purpose::print_help));
  BOOST_TEST((read({"--version"}).wanted == invocation::purpose::print_version));
}

BOOST_AUTO_TEST_CASE(a_node_finds_its_own_entry_among_the_peers_by_its_name) {
  const std::string secret(32, 's');
  environment = {{"STATUSHIVE_CLUSTER_SECRET", secret + "\r\n"},
                 {"STATUSHIVE_PEERS", " A.hive.svc:7400, b:7401,10.0.0.3:7402,\n"}};
  const std::pair<const char*, std::string> cases[] = {{"a", "a.hive.svc:7400"},
                                                       {"a.hive.svc", "a.hive.svc:7400"},
                                                       {"B.example.com", "b:7401"},
                                                       {"10.0.0.3", "10.0.0.3:7402"}};
  for (const auto& [name, address] : cases) {
    const auto asked = read({"--data-dir", "d", "--node-name", name});
    BOOST_TEST(rest::mistakes_text(asked.mistakes) == "");
    BOOST_TEST(asked.config.cluster.value_or(endpoint()).str() == address);
    BOOST_TEST(asked.config.cluster_secret == secret);
    BOOST_TEST(rest::config_text(asked.config).find(secret) == std::string::npos);
  }
  BOOST_TEST(mentions(read({"--data-dir", "d", "--node-name", "10"}), "--peers: has no entry"));
  BOOST_TEST(read({"--data-dir", "d", "--node-name", "d", "--cluster", "d:1"}).mistakes.empty());
}

BOOST_AUTO_TEST_CASE(options_of_peers_say_what_is_wrong) {
  const std::pair<std::vector<const char*>, std::string> cases[] = {
      {{"--peers", "a:1"}, "STATUSHIVE_CLUSTER_SECRET: is required with --peers"},
      {{"--peers", "a:1,b"}, "'b' is not HOST:PORT"},
      {{"--peers", "a:1,A:1"}, "has 'A:1' twice"},
      {{"--peers", "a:1,0.0.0.0:1"}, "'0.0.0.0:1' is no address"},
      {{"--peers", "a:1,a:2"}, "has several entries for this node's name 'a'"},
      {{"--cluster-listen", "0.0.0.0:1"}, "--cluster: is required with --cluster-listen"},
      {{"--cluster", "a:1", "--cluster-listen", "0.0.0.0:0"}, "--cluster-listen: needs a port"}};
  for (auto [arguments, mistake] : cases) {
    arguments.insert(arguments.end(), {"--data-dir", "d", "--node-name", "a"});
    BOOST_TEST(mentions(read(arguments), mistake), mistake);
  }
}

BOOST_AUTO_TEST_CASE(the_line_break_after_a_password_is_not_part_of_it) {
  environment["STATUSHIVE_ADMIN_PASSWORD"] = " a long password \r\n";
  BOOST_TEST(read({"--data-dir", "d"}).config.admin_password == " a long password ");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
