#include "cluster/ctl/nouns/fleet.hpp"

#include <algorithm>

#include <boost/json/serialize.hpp>
#include <CLI/CLI.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/help.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "cluster/ctl/table.hpp"

namespace statushive::ctl {
namespace {

namespace json = boost::json;

std::string render_trial(const json::object& answer) {
  table all({{"NODE"},
             {"STATE"},
             {"STATUS"},
             {"RESPONSE", table::alignment::right},
             {"ADDRESS"},
             {"MESSAGE"}});
  for (const auto* one : objects_of(answer, "checks")) {
    all.add({text_of(*one, "node"), text_of(*one, "state"), number_of(*one, "status_code"),
             number_of(*one, "response_time", "ms"), text_of(*one, "address"),
             text_of(*one, "message")});
  }
  return all.str();
}

std::string render_bulk(const json::object& answer) {
  auto text = "monitors changed: " + number_of(answer, "changed") + '\n';
  for (const auto* one : objects_of(answer, "refused"))
    text += printable("not " + text_of(*one, "id") + ": " + text_of(*one, "error")) + '\n';
  return text;
}

std::string render_outages(const json::object& answer) {
  table all({{"BEGAN"}, {"ENDED"}, {"MONITOR"}, {"STATE"}, {"REASON"}});
  for (const auto* one : objects_of(answer, "outages")) {
    all.add({text_of(*one, "began_at"), text_of(*one, "ended_at"), text_of(*one, "monitor_name"),
             text_of(*one, "state"), text_of(*one, "reason")});
  }
  return all.str();
}

/// Prints the answer, and gives it.
result<json::object> printed(context& with, const result<std::string>& answer,
                             const renderer& render) {
  if (!answer) return answer.failure();
  if (auto done = print_answer(with, *answer, render); !done) return done.failure();
  return parse_answer(*answer);
}

result<void> check_now(context& with, const std::string& id) {
  with.doing = "check monitor " + id;
  const auto answer = printed(
      with, with.api.call("POST", "/api/monitors/" + percent_encoded(id) + "/check"),
      [](const json::object& all) {
        const auto& beat = object_of(all, "heartbeat");
        const auto part = [&](const char* name) {
          return number_of(object_of(beat, "timings"), name, "ms");
        };
        return property_lines({{"state", text_of(beat, "state")},
                               {"message", text_of(beat, "message")},
                               {"node", text_of(beat, "node")},
                               {"response", number_of(beat, "response_time", "ms")},
                               {"name lookup", part("dns_ms")},
                               {"connect", part("connect_ms")},
                               {"TLS", part("tls_ms")},
                               {"first byte", part("first_byte_ms")},
                               {"certificate until", text_of(beat, "certificate_expires_at")}});
      });
  if (!answer) return answer.failure();
  if (number_of(object_of(*answer, "heartbeat"), "status") == "1") return {};
  return error(errc::failed_precondition, "check_failed", "it was not found up");
}

result<void> show_push_url(context& with, const std::string& id) {
  with.doing = "show the push address of monitor " + id;
  const auto answer =
      printed(with, with.api.call("GET", "/api/monitors/" + percent_encoded(id) + "/push"),
              [](const json::object& all) { return printable(text_of(all, "url")) + '\n'; });
  if (!answer) return answer.failure();
  if (!text_of(*answer, "url").empty()) return {};
  return error(errc::failed_precondition, "no_push_monitor", "its type is not push");
}

struct wanted_outages {
  std::string monitor;
  std::string from;
  std::string to;
  list_page page;
};

result<void> list_outages(context& with, const wanted_outages& wanted) {
  with.doing = "list outages";
  auto path = "/api/outages?" + wanted.page.query();
  if (!wanted.monitor.empty()) path += "&monitor_id=" + percent_encoded(wanted.monitor);
  if (!wanted.from.empty()) path += "&from=" + percent_encoded(wanted.from);
  if (!wanted.to.empty()) path += "&to=" + percent_encoded(wanted.to);
  const auto answer = with.api.call("GET", path);
  if (!answer) return answer.failure();
  return print_page(with, *answer, "outages", render_outages);
}

std::string render_coverage(const json::object& answer) {
  const auto& coverage = object_of(answer, "coverage");
  std::string text;
  for (const auto* one : objects_of(coverage, "recipients")) {
    const bool waits = number_of(*one, "after_seconds") != "0";
    text += printable("alerts " + text_of(*one, "name") +
                      (waits ? " after " + duration_of_seconds(*one, "after_seconds") : "")) +
            '\n';
  }
  text += "monitors that would alert nobody: " + number_of(coverage, "unalerted_count") + '\n';
  for (const auto* one : objects_of(coverage, "unalerted"))
    text += printable("  " + text_of(*one, "id") + ' ' + text_of(*one, "name")) + '\n';
  for (const auto* one : objects_of(coverage, "failing_channels")) {
    const auto* how = yes_or_no(*one, "broken") == "yes" ? " is broken: " : " is failing: ";
    text += printable("channel " + text_of(*one, "name") + how + text_of(*one, "error")) + '\n';
  }
  return text;
}

result<void> show_coverage(context& with, const std::string& monitor) {
  with.doing = "show the alert coverage";
  const auto query = monitor.empty() ? "" : "?monitor_id=" + percent_encoded(monitor);
  const auto answer = with.api.call("GET", "/api/alert-coverage" + query);
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_coverage);
}

}  // namespace

void add_coverage(CLI::App& to, const choose_verb& choose) {
  auto* show = add_verb(*to.get_subcommand("rule"), "coverage",
                        "Show which monitors would alert nobody, and which channels fail");
  const auto monitor = std::make_shared<std::string>();
  show->add_option("--monitor", *monitor, "Show whom this monitor alerts")->type_name("ID");
  show->callback([=] { choose([=](context& with) { return show_coverage(with, *monitor); }); });
}

result<void> try_monitor(context& with, const json::object& fields) {
  const auto answer =
      printed(with, with.api.call("POST", "/api/checks", json::serialize(fields)), render_trial);
  if (!answer) return answer.failure();
  const auto is_up = [](const json::object* one) {
    return text_of(*one, "state") == "up" || text_of(*one, "state") == "degraded";
  };
  if (std::ranges::any_of(objects_of(*answer, "checks"), is_up)) return {};
  return error(errc::failed_precondition, "check_failed", "no node finds it up");
}

result<void> change_tagged(context& with, const std::string& tag, const json::object& fields) {
  const json::object body{{"filter", json::object{{"tag", tag}}}, {"set", fields}};
  const auto answer =
      printed(with, with.api.call("PATCH", "/api/monitors", json::serialize(body)), render_bulk);
  if (!answer) return answer.failure();
  if (objects_of(*answer, "refused").empty()) return {};
  return error(errc::failed_precondition, "partly_refused", "some were not changed");
}

void add_outages(CLI::App& to, const choose_verb& choose) {
  auto* list = add_verb(to, "outages", "List when monitors were down, by default in the last day");
  const auto wanted = std::make_shared<wanted_outages>();
  list->add_option("--monitor", wanted->monitor, "Only those of this monitor")->type_name("ID");
  list->add_option("--from", wanted->from, "Not those that ended before")->type_name("TIME");
  list->add_option("--to", wanted->to, "Not those that began later")->type_name("TIME");
  add_paging(*list, wanted->page);
  list->callback([=] { choose([=](context& with) { return list_outages(with, *wanted); }); });
}

void add_checks(CLI::App& to, const choose_verb& choose) {
  const auto add = [&](const char* name, const char* description, auto* act) {
    auto* one = add_verb(to, name, description);
    const auto id = add_id(*one, "Which monitor");
    one->callback([=] { choose([=](context& with) { return act(with, *id); }); });
  };
  add("check", "Check a monitor now", check_now);
  add("push-url", "Show the address to which a job reports", show_push_url);
}

}  // namespace statushive::ctl
