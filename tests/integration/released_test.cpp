// The data of released versions: this one opens it, restores its backup, and finds all that was
// there.

#include <algorithm>
#include <sstream>

#include <boost/algorithm/string/replace.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include "proto/vocabulary/time.hpp"
#include "tests/integration/nodes/node_process.hpp"
#include "tests/support/released_files.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(released_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
namespace json = boost::json;
using tests::api_client;

/// The node that made a release's data. Heartbeats have its name, or its id where the cluster never
/// knew it.
struct node_identity {
  std::string name;
  std::string id;
};

node_identity identity_of(const std::string& version) {
  if (version == "54485a9") return {.name = "bar-1", .id = "453e1e31"};
  BOOST_REQUIRE_MESSAGE(version == "0757685", "the node of " << version << " is not known");
  return {.name = "first", .id = "2443763a"};
}

std::string text(const json::value& from) {
  return from.as_string().c_str();
}

/// What tells an element of a list from others: its id, or the index of a record of the audit.
const json::value* key_of(const json::value& element) {
  const auto* fields = element.if_object();
  if (fields == nullptr) return nullptr;
  const auto* id = fields->if_contains("id");
  return id != nullptr ? id : fields->if_contains("index");
}

/// Whether the field goes on changing: the length of a list, and what checks say of a monitor.
bool is_measured(const json::object& of, std::string_view name) {
  if (!of.contains("last_status")) return name == "total";
  return name == "stale" || name.starts_with("last_") || name.starts_with("state");
}

/// That everything of `was` is in `is`. Objects may have more fields, and lists of resources more
/// of them.
void expect_within(const std::string& where, const json::value& was, const json::value& is) {
  if (was.is_object() && is.is_object()) {
    for (const auto& [name, value] : was.as_object()) {
      const auto place = where + '.' + std::string(name);
      const auto* now = is.as_object().if_contains(name);
      BOOST_TEST(now != nullptr, place << " is gone");
      if (now != nullptr && !is_measured(was.as_object(), name)) expect_within(place, value, *now);
    }
  } else if (was.is_array() && is.is_array() && !was.as_array().empty() &&
             key_of(was.as_array().front()) != nullptr) {
    auto next = is.as_array().begin();
    for (const auto& one : was.as_array()) {
      const auto& key = *key_of(one);
      const auto place = where + '[' + json::serialize(key) + ']';
      const auto found = std::find_if(next, is.as_array().end(), [&](const auto& other) {
        return key_of(other) != nullptr && *key_of(other) == key;
      });
      BOOST_TEST((found != is.as_array().end()), place << " is gone or elsewhere");
      if (found == is.as_array().end()) continue;
      expect_within(place, one, *found);
      next = std::next(found);
    }
  } else {
    BOOST_TEST(is == was, where << " is " << is << ", was " << was);
  }
}

/// An answer with all pages of its list, so that what came since then pushes nothing out.
json::value read_whole(const api_client& api, const std::string& path) {
  const auto read = [&](const std::string& page) {
    const auto answer = api.get(page);
    BOOST_REQUIRE_MESSAGE(answer.status == 200, page << ": " << answer.body);
    return answer.json();
  };
  auto whole = read(path);
  if (path.find("limit=") == std::string::npos) return whole;
  auto& list = whole.as_object().begin()->value().as_array();
  for (;;) {
    const auto next = read(path + "&offset=" + std::to_string(list.size()));
    const auto& more = next.as_object().begin()->value().as_array();
    if (more.empty()) return whole;
    list.insert(list.end(), more.begin(), more.end());
  }
}

/// Of an export the number of lines, the first, the last, and how many are down.
json::value summarize(const std::string& lines) {
  json::object all{{"lines", 0}, {"first", nullptr}, {"last", nullptr}, {"down", 0}};
  std::istringstream from(lines);
  for (std::string line; std::getline(from, line);) {
    const auto beat = json::parse(line);
    if (all["lines"] == 0) all["first"] = beat;
    all["last"] = beat;
    all["lines"].as_int64() += 1;
    if (beat.at("state") == "down") all["down"].as_int64() += 1;
  }
  return all;
}

class released_node {
 public:
  explicit released_node(const std::string& version)
      : version_(version),
        identity_(identity_of(version)),
        expected_(tests::released_text(version, "expected.json")) {}

  [[nodiscard]] std::string data() const { return directory_ / "data"; }

  void unpack() const {
    const auto archive = tests::released_path(version_, "data.tar.gz");
    expect_success({"tar", "-xzf", archive, "-C", directory_.path()});
  }
  void restore() {
    expect_success({tests::program("statushivectl"), "backup", "restore",
                    tests::released_path(version_, "archive.backup"), "--data-dir", data(), "--key",
                    tests::released_path(version_, "cluster.key")});
    boost::replace_all(expected_, R"("node": ")" + identity_.name + '"',
                       R"("node": ")" + identity_.id + '"');
  }

  /// Starts this version's node on the data, an hour after they were made: heartbeats are kept for
  /// as long as the plan says, and an outage within half an hour goes on with an old incident.
  void expect_everything() const {
    const auto expected = json::parse(expected_);
    tests::node_process node(data(), {}, {.name = identity_.name, .inside = {}});
    const auto made_at = parse_time(text(expected.at("made_at"))).value();
    node.set_clock_ahead(made_at + 1h - system_clock().now());
    node.start();
    expect_people(node.server(), expected);
    expect_answers(node.server(), expected);
    BOOST_TEST(node.complaint_at_stop() == "", node.log_tail());
    expect_success({tests::program("statushivectl"), "doctor", "--data-dir", data()});
  }

 private:
  static void expect_success(const std::vector<std::string>& command) {
    const auto done = tests::run(command);
    BOOST_REQUIRE_MESSAGE(done.exit_code == 0, command.front()
                                                   << ": " << done.output << done.errors);
  }

  static void expect_people(const std::string& server, const json::value& expected) {
    for (const auto& [email, password] : expected.at("users").as_object()) {
      api_client api(server);
      BOOST_TEST(api.log_in(email, text(password)).status == 200, email);
      BOOST_TEST(api.get("/api/me").json().at("user").at("email") == email);
    }
    for (const auto& [name, key] : expected.at("keys").as_object()) {
      api_client api(server);
      api.use_token(text(key.at("api_key").at("token")));
      BOOST_TEST(api.get("/api/monitors").status == 200, name);
    }
  }

  /// Those that the administrator got.
  static void expect_answers(const std::string& server, const json::value& expected) {
    const auto& answers = expected.at("answers").as_object();
    const auto email = text(answers.at("/api/me").at("user").at("email"));
    api_client api(server);
    BOOST_REQUIRE(api.log_in(email, text(expected.at("users").at(email))).status == 200);
    for (const auto& [path, was] : answers) {
      const std::string target(path);
      const bool is_export = target.find("/export?") != std::string::npos;
      expect_within(target, was,
                    is_export ? summarize(api.get(target).body) : read_whole(api, target));
    }
  }

  std::string version_;
  node_identity identity_;
  std::string expected_;  ///< JSON
  tests::temporary_directory directory_;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_data_directory_opens_and_nothing_is_lost) {
  for (const auto& version : tests::released_versions()) {
    BOOST_TEST_CONTEXT(version) {
      released_node node(version);
      node.unpack();
      node.expect_everything();
    }
  }
}

BOOST_AUTO_TEST_CASE(a_backup_restores_and_nothing_is_lost) {
  for (const auto& version : tests::released_versions()) {
    BOOST_TEST_CONTEXT(version) {
      released_node node(version);
      node.restore();
      node.expect_everything();
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()
