#pragma once

#include <deque>
#include <functional>
#include <map>
#include <sstream>

#include <boost/test/unit_test.hpp>

#include "cluster/ctl/command_line.hpp"
#include "cluster/ctl/token_store.hpp"
#include "tests/support/temporary_directory.hpp"
#include "tests/support/virtual_clock.hpp"

namespace statushive::tests {

/// Answers in turn with what the test put in, and keeps the requests.
class scripted_http final : public fetch::http_client {
 public:
  result<fetch::http_answer> send(const fetch::http_request& request) override {
    // What resolve_names asks for; lists that people see have other limits.
    if (request.url.find("?limit=100&offset=") != std::string::npos) {
      look_ups.push_back(request.url);
      return fetch::http_answer{200, known};
    }
    requests.push_back(request);
    if (on_request) on_request();
    BOOST_REQUIRE(!answers.empty());
    auto answer = std::move(answers.front());
    answers.pop_front();
    if (answer && request.sink && answer->status >= 200 && answer->status <= 299) {
      return sunk(request.sink, *std::move(answer));
    }
    return answer;
  }

  /// What there is under a name: most tests call everything by short ids.
  std::string known = R"({"monitors":[{"id":"m1"},{"id":"m2"}],"incidents":[{"id":"i1"}],)"
                      R"("status_pages":[{"id":"p1"},{"id":"p&1"}],)"
                      R"("incident_templates":[{"id":"t1"}],"api_keys":[{"id":"k1"}],)"
                      R"("users":[{"id":"u1"},{"id":"u2"}]})";
  std::vector<std::string> look_ups;
  std::deque<result<fetch::http_answer>> answers;
  std::vector<fetch::http_request> requests;
  std::function<void()> on_request;  ///< What happens elsewhere meanwhile.

 private:
  /// Gives the body in two pieces, as it may come.
  static result<fetch::http_answer> sunk(const fetch::body_sink& sink, fetch::http_answer answer) {
    const std::string_view whole = answer.body;
    for (const auto piece : {whole.substr(0, whole.size() / 2), whole.substr(whole.size() / 2)}) {
      if (auto taken = sink(piece); !taken) return taken.failure();
    }
    answer.body.clear();
    return answer;
  }
};

/// The program in a process of the test's own making: its terminal, environment and server.
struct ctl_fixture {
  /// Runs the program; the words are separated by spaces.
  int run(const std::string& line) {
    std::vector<std::string> arguments;
    std::istringstream words(line);
    for (std::string word; words >> word;)
      arguments.push_back(word);
    return run_words(arguments);
  }
  int run_words(const std::vector<std::string>& arguments) {
    out.str("");
    err.str("");
    return static_cast<int>(ctl::run(arguments, io, http, time));
  }
  void answer(int status, const std::string& body) {
    http.answers.push_back(fetch::http_answer{status, body});
  }
  void answer(error failure) { http.answers.push_back(std::move(failure)); }
  void type(const std::string& text) {
    in.clear();
    in.str(text);
  }
  /// `METHOD URL BODY` of the latest request, without the server.
  [[nodiscard]] std::string latest_request() const {
    const auto& latest = http.requests.back();
    BOOST_REQUIRE(latest.url.starts_with(ctl::default_server));
    const auto target = latest.url.substr(std::string(ctl::default_server).size());
    return latest.method + ' ' + target + (latest.body.empty() ? "" : ' ' + latest.body);
  }
  static std::string grant(const std::string& access, const std::string& refresh,
                           timestamp expires) {
    return R"({"access_token":")" + access + R"(","token_type":"bearer","expires_at":)" +
           std::to_string(to_ms(expires) / 1000) + R"(,"refresh_token":")" + refresh +
           R"(","user":{"email":"ada@example.com","role":"admin"}})";
  }
  void keep_login(timestamp expires) {
    BOOST_REQUIRE(
        logins.write(ctl::default_server, {"old-access", "old-refresh", expires}).has_value());
  }

  temporary_directory home;
  virtual_clock time;
  scripted_http http;
  std::istringstream in;
  std::ostringstream out;
  std::ostringstream err;
  std::map<std::string, std::string> variables{{"HOME", home.path()}};
  ctl::token_store logins{home / ".config/statushive"};
  std::vector<std::string> asked_for;     ///< The prompts for passwords.
  std::deque<std::string> typed_secrets;  ///< What is typed at them; `hunter22` when it is empty.
  ctl::console io{in,
                  out,
                  err,
                  false,
                  false,
                  [this](const std::string& name) -> std::optional<std::string> {
                    const auto found = variables.find(name);
                    if (found == variables.end()) return {};
                    return found->second;
                  },
                  [this](const std::string& prompt) -> result<std::string> {
                    asked_for.push_back(prompt);
                    if (typed_secrets.empty()) return std::string("hunter22");
                    auto typed = std::move(typed_secrets.front());
                    typed_secrets.pop_front();
                    return typed;
                  },
                  [this](std::chrono::milliseconds wait) { time.advance(wait); }};
};

/// Calls have a token, so no login is needed.
struct ctl_token_fixture : ctl_fixture {
  ctl_token_fixture() { variables["STATUSHIVE_TOKEN"] = "key"; }
};

}  // namespace statushive::tests
