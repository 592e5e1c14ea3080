#include <algorithm>
#include <memory>

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/table.hpp"

namespace statushive::ctl {
namespace {

using std::chrono::milliseconds;

/// Between two looks at a cluster that is to become healthy.
constexpr milliseconds look_again_after{500};

std::string render_status(const boost::json::object& answer) {
  const auto& cluster = object_of(answer, "cluster");
  return property_lines({
      {"cluster", text_of(cluster, "id")},
      {"node", text_of(cluster, "node")},
      {"leader", text_of(cluster, "leader")},
      {"term", number_of(cluster, "term")},
      {"committed", number_of(cluster, "commit_index")},
      {"applied", number_of(cluster, "applied_index")},
      {"members",
       number_of(cluster, "members_up") + " of " + number_of(cluster, "members") + " up"},
      {"shards", number_of(cluster, "shards")},
      {"feature level", number_of(cluster, "feature_level")},
      {"version", text_of(cluster, "version")},
  });
}

result<void> show_status(context& with) {
  with.doing = "show the cluster's status";
  const auto answer = with.api.call("GET", "/api/cluster/status");
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_status);
}

std::string render_health(const boost::json::object& answer) {
  const auto& health = object_of(answer, "health");
  std::vector<std::pair<std::string, std::string>> lines{
      {"healthy", yes_or_no(health, "is_healthy")}};
  for (const auto& reason : texts_of(health, "reasons"))
    lines.emplace_back("reason", reason);
  const auto tolerated = number_of(health, "tolerated_failures");
  lines.emplace_back("quorum", number_of(health, "voters_up") + " of " +
                                   number_of(health, "voters") + " voters up, tolerates " +
                                   tolerated + " more failure" + (tolerated == "1" ? "" : "s"));
  if (const auto next = text_of(health, "next_step"); !next.empty()) {
    lines.emplace_back("next", next);
  }
  return property_lines(lines);
}

/// Whether an answer came, and what it says.
bool says_healthy(const result<std::string>& answer) {
  if (!answer) return false;
  const auto body = parse_answer(*answer);
  return body && yes_or_no(object_of(*body, "health"), "is_healthy") == "yes";
}

/// Worth another look: a node that starts, or a cluster that elects a leader, is not there yet.
bool may_change(const result<std::string>& answer) {
  return answer || exit_code_of(answer.failure().code()) == exit_code::unavailable;
}

result<void> show_health(context& with, milliseconds patience) {
  with.doing = "look at the cluster's health";
  const auto until = with.time.steady_now() + patience;
  const auto look = [&] { return with.api.call("GET", "/api/cluster/health"); };
  auto answer = look();
  while (!says_healthy(answer) && may_change(answer) && with.time.steady_now() < until) {
    with.io.pause(look_again_after);
    answer = look();
  }
  if (!answer) return answer.failure();
  if (!says_healthy(answer)) with.outcome = exit_code::unhealthy;
  return print_answer(with, *answer, render_health);
}

/// Each member has a turn by the clock, so that no two begin at once, whatever asks them. The rest
/// of a turn is for the others to notice that it is gone, and for clocks that differ.
constexpr std::chrono::seconds restart_turn{12};
constexpr std::chrono::seconds restart_window{3};

/// Whether the answering node may stop now.
result<bool> is_its_turn(context& with) {
  const auto read = [&](const char* path) {
    const auto answer = with.api.call("GET", path);
    return answer ? parse_answer(*answer) : answer.failure();
  };
  const auto status = read("/api/cluster/status");
  const auto members = status ? read("/api/cluster/members") : status;
  if (!members) return members.failure();
  const auto all = objects_of(*members, "members");
  if (all.size() < 2) return true;
  const auto own = text_of(object_of(*status, "cluster"), "node");
  const auto place =
      std::ranges::count_if(all, [&](auto* one) { return text_of(*one, "id") < own; });
  if (!says_healthy(with.api.call("GET", "/api/cluster/health"))) return false;
  const auto since_turn = (with.time.now().time_since_epoch() - place * restart_turn) %
                          (std::ssize(all) * restart_turn);
  return since_turn < restart_window;
}

result<void> await_turn(context& with, milliseconds patience) {
  with.doing = "wait for a moment to restart";
  for (const auto until = with.time.steady_now() + patience;; with.io.pause(look_again_after)) {
    const auto may = is_its_turn(with);
    if (!may) return may.failure();
    if (*may)
      return print_answer(with, R"({"is_ready":true})",
                          [](const auto&) { return "restart it now\n"; });
    if (with.time.steady_now() >= until) break;
  }
  return error(errc::failed_precondition, "not_now",
               "the cluster was not healthy in this node's turn")
      .hinting("statushivectl cluster health");
}

void add_ready_to_restart(CLI::App& to, const choose_verb& choose) {
  auto* ready = add_verb(
      to, "ready-to-restart", "Wait until the cluster can spare the node that answers",
      "That is when all is well and no other node gets the same answer: they take turns by the "
      "clock.\n\n" +
          examples_text(
              {"statushivectl cluster ready-to-restart --local && systemctl restart statushive"}));
  const auto wait = std::make_shared<std::string>();
  expect_duration(*ready->add_option("--wait", *wait, "At most; default 5m"));
  ready->callback([choose, wait] {
    choose([wait](context& with) {
      return await_turn(with, given_duration(*wait).value_or(std::chrono::minutes(5)));
    });
  });
}

void add_health(CLI::App& to, const choose_verb& choose) {
  auto* health = add_verb(to, "health", "Say whether all is well, and if not, what to do",
                          "Ends with 5 when the cluster is not healthy.\n\n" +
                              examples_text({"statushivectl cluster health",
                                             "statushivectl cluster health --wait 30s"}));
  const auto wait = std::make_shared<std::string>();
  expect_duration(*health->add_option("--wait", *wait, "Until it is healthy, at most: 30s"));
  health->callback([choose, wait] {
    choose([wait](context& with) {
      return show_health(with, given_duration(*wait).value_or(milliseconds(0)));
    });
  });
}

}  // namespace

void add_cluster(CLI::App& to, const choose_verb& choose) {
  auto* cluster = add_noun(to, "cluster", "The cluster as a whole",
                           {"statushivectl cluster status", "statushivectl cluster health"});
  add_verb(*cluster, "status", "Show who leads, and how far the log is committed and applied")
      ->callback([choose] { choose(show_status); });
  add_health(*cluster, choose);
  add_ready_to_restart(*cluster, choose);
}

}  // namespace statushive::ctl
