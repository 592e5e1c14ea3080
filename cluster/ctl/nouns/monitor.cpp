#include <memory>
#include <optional>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/nouns/field_options.hpp"
#include "cluster/ctl/nouns/fleet.hpp"
#include "cluster/ctl/nouns/monitor_history.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "cluster/ctl/resource_verbs.hpp"
#include "cluster/ctl/table.hpp"
#include "proto/model/checks/check_types.hpp"

namespace statushive::ctl {
namespace monitor_cpp {
namespace {

namespace json = boost::json;

/// In place of the severity of a monitor's incidents.
constexpr std::string_view no_incidents = "none";

constexpr resource_kind monitor_kind{"monitor", "/api/monitors", "monitor", "name"};

/// Fields with options or lines in words of their own; those of all others follow from their rows.
constexpr std::string_view set_in_words[] = {"interval_seconds",       "timeout_ms",
                                             "retry_interval_seconds", "opens_incidents",
                                             "incident_severity",      "active"};
constexpr std::string_view shown_in_words[] = {"name", "expected_status", "retries", "confirm",
                                               "tags"};

std::vector<const field*> plain_fields() {
  return named_fields(monitor_spec::rows(), set_in_words);
}

/// `1m`; of a job when it is to push: `24h`, `30 2 * * *`.
std::string schedule_of(const json::object& monitor) {
  if (auto cron = text_of(monitor, "cron"); !cron.empty()) return cron;
  const auto period = duration_of_seconds(monitor, "period_seconds");
  return period.empty() ? duration_of_seconds(monitor, "interval_seconds") : period;
}

std::string render_list(const json::object& answer, timestamp now) {
  using enum table::alignment;
  table monitors({{"ID"},
                  {"NAME"},
                  {"STATE"},
                  {"INTERVAL", right},
                  {"RESPONSE", right},
                  {"LAST CHECKED"},
                  {"URL"}});
  for (const auto* monitor : objects_of(answer, "monitors")) {
    monitors.add({text_of(*monitor, "id"), text_of(*monitor, "name"), text_of(*monitor, "state"),
                  schedule_of(*monitor), number_of(*monitor, "last_response_ms", "ms"),
                  age_of_time(*monitor, "last_checked_at", now), text_of(*monitor, "url")});
  }
  return monitors.str();
}

/// `2, after 20s`
std::string retries_of(const json::object& monitor) {
  const auto wait = duration_of_seconds(monitor, "retry_interval_seconds");
  return number_of(monitor, "retries") + (wait.empty() ? "" : ", after " + wait);
}

std::string render_details(const json::object& answer) {
  const auto& monitor = object_of(answer, "monitor");
  const auto& stats = object_of(answer, "stats");
  const auto uptime = text_of(stats, "uptime_30d");
  const auto since = text_of(monitor, "state_since");
  const auto paused_by = text_of(monitor, "paused_reason");
  const auto type = enum_named<monitor_type>(text_of(monitor, "type")).value_or(monitor_type::http);
  std::vector<std::pair<std::string, std::string>> lines = {
      {"id", text_of(monitor, "id")},
      {"name", text_of(monitor, "name")},
      {"state", text_of(monitor, "state") + (since.empty() ? "" : " since " + since)},
  };
  for (const auto* about : plain_fields()) {
    if (about->is_sparse && !monitor.contains(about->name)) continue;
    if (has_field(type, about->name) && std::ranges::count(shown_in_words, about->name) == 0)
      lines.emplace_back(label_of(*about), shown_value(monitor, *about));
  }
  lines.emplace_back("interval", duration_of_seconds(monitor, "interval_seconds"));
  lines.emplace_back("timeout", duration_of_ms(monitor, "timeout_ms"));
  if (has_field(type, "accepted_statuses"))
    lines.emplace_back("expected status", text_of(monitor, "accepted_statuses"));
  const decltype(lines) rest = {
      {"retries", retries_of(monitor)},
      {"confirmations", number_of(monitor, "confirm")},
      {"incidents", yes_or_no(monitor, "opens_incidents") == "no"
                        ? std::string(no_incidents)
                        : text_of(monitor, "incident_severity")},
      {"tags", joined(texts_of(monitor, "tags"))},
      {"active", yes_or_no(monitor, "active") + (paused_by.empty() ? "" : " (" + paused_by + ")")},
      {"last checked", text_of(monitor, "last_checked_at")},
      {"last response", number_of(monitor, "last_response_ms", "ms")},
      {"uptime 30d", uptime.empty() ? "" : uptime + "%"},
      {"average response", number_of(stats, "avg_response_ms", "ms")},
      {"created", text_of(monitor, "created_at")},
      {"updated", text_of(monitor, "updated_at")},
  };
  lines.insert(lines.end(), rest.begin(), rest.end());
  return property_lines(lines);
}

/// What is now true of a monitor.
std::string render_standing(const json::object& answer) {
  const auto& monitor = object_of(answer, "monitor");
  if (yes_or_no(monitor, "active") == "no") return monitor_kind.named(answer) + " is paused\n";
  const auto* what = text_of(monitor, "type") == "push" ? " awaits a push" : " is checked";
  const auto* when = text_of(monitor, "cron").empty() ? " every " : " at ";
  return monitor_kind.named(answer) + what + when + printable(schedule_of(monitor)) + '\n';
}

struct list_arguments {
  bool only_active = false;
  bool only_paused = false;
  std::string tag;
  std::string type;
  std::string state;
  std::string words;
  list_page page;
};

result<void> list_monitors(context& with, const list_arguments& wanted) {
  with.doing = "list monitors";
  auto path = "/api/monitors?" + wanted.page.query();
  if (wanted.only_active) path += "&active=true";
  if (wanted.only_paused) path += "&active=false";
  if (!wanted.tag.empty()) path += "&tag=" + percent_encoded(wanted.tag);
  if (!wanted.type.empty()) path += "&type=" + percent_encoded(wanted.type);
  if (!wanted.state.empty()) path += "&state=" + percent_encoded(wanted.state);
  if (!wanted.words.empty()) path += "&q=" + percent_encoded(wanted.words);
  const auto answer = with.api.call("GET", path);
  if (!answer) return answer.failure();
  return print_page(with, *answer, "monitors", [&](const json::object& monitors) {
    return render_list(monitors, with.time.now());
  });
}

/// What was not said is left to the server's defaults, or as it is.
struct monitor_arguments {
  std::shared_ptr<json::object> plain;
  std::string interval;
  std::string timeout;
  std::optional<std::string> accepted_statuses;
  std::string retry_interval;
  std::optional<std::string> incidents;
  bool is_paused = false;
  bool is_trial = false;
};

/// Adds a duration that the API takes in seconds, if one was given. Errors: invalid_argument.
result<void> add_seconds(json::object& body, std::string_view field, const std::string& option,
                         const std::string& text) {
  const auto given = given_duration(text);
  if (!given) return {};
  const auto seconds = std::chrono::floor<std::chrono::seconds>(*given);
  if (seconds != *given) {
    return error(errc::invalid_argument, "invalid_duration",
                 option + " is " + text + ", whole seconds are allowed");
  }
  body[field] = seconds.count();
  return {};
}

/// The fields to send. Errors: invalid_argument.
result<json::object> fields_of(const console& io, const monitor_arguments& given) {
  auto body = *given.plain;
  if (auto read = read_secrets(io, body, plain_fields()); !read) return read.failure();
  auto added = add_seconds(body, "interval_seconds", "--interval", given.interval);
  if (!added) return added.failure();
  if (const auto timeout = given_duration(given.timeout)) body["timeout_ms"] = timeout->count();
  if (given.accepted_statuses) body["accepted_statuses"] = *given.accepted_statuses;
  added = add_seconds(body, "retry_interval_seconds", "--retry-interval", given.retry_interval);
  if (!added) return added.failure();
  if (given.incidents) {
    const bool opens_incidents = *given.incidents != no_incidents;
    body["opens_incidents"] = opens_incidents;
    if (opens_incidents) body["incident_severity"] = *given.incidents;
  }
  if (given.is_paused) body["active"] = false;
  return body;
}

result<void> create_monitor(context& with, const monitor_arguments& wanted) {
  with.doing = "create monitor \"" + text_of(*wanted.plain, "name") + "\"";
  const auto body = fields_of(with.io, wanted);
  if (!body) return body.failure();
  if (wanted.is_trial) return try_monitor(with, *body);
  return create_one(with, monitor_kind, *body, render_standing);
}

result<void> update_monitor(context& with, const std::string& id, const monitor_arguments& wanted) {
  with.doing = "update monitor " + id;
  const auto body = fields_of(with.io, wanted);
  if (!body) return body.failure();
  return update_one(with, monitor_kind, id, *body, render_standing);
}

enum class activity : uint8_t { paused, checked };

result<void> set_activity(context& with, const std::string& id, activity wanted) {
  with.doing = (wanted == activity::checked ? "resume monitor " : "pause monitor ") + id;
  const json::object body{{"active", wanted == activity::checked}};
  const auto answer = with.api.call("PUT", monitor_kind.path_of(id), json::serialize(body));
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_standing);
}

/// One after the other: a failure with one leaves the others alone.
result<void> set_activities(context& with, const std::vector<std::string>& ids, activity wanted) {
  for (const auto& id : ids) {
    const auto done = set_activity(with, id, wanted);
    if (done) continue;
    with.io.out.flush();  // So that lines of both streams come in the order of the monitors.
    report(with.io, with.doing, done.failure());
    if (with.outcome == exit_code::ok) with.outcome = exit_code_of(done.failure().code());
  }
  return {};
}

void add_list(CLI::App& to, const choose_verb& choose) {
  auto* list = add_verb(to, "list", "List monitors by name");
  const auto wanted = std::make_shared<list_arguments>();
  auto* active = list->add_flag("--active", wanted->only_active, "Only those that are checked");
  list->add_flag("--paused", wanted->only_paused, "Only those that are not")->excludes(active);
  list->add_option("--tag", wanted->tag, "Only those that have the tag")->type_name("TAG");
  list->add_option("--type", wanted->type, "Only those of this type")->type_name("TYPE");
  list->add_option("--state", wanted->state, "Only those in this state")->type_name("STATE");
  list->add_option("--search", wanted->words, "Words in the name, the URL or a tag")
      ->type_name("WORDS");
  add_paging(*list, wanted->page);
  list->callback([choose, wanted] {
    choose([wanted](context& with) { return list_monitors(with, *wanted); });
  });
}

/// What creation and change have in common.
void add_check_options(CLI::App& to, monitor_arguments& into, body_purpose purpose) {
  into.plain = add_fields(to, plain_fields(), purpose, choice_judge::server);
  expect_duration(
      *to.add_option("--interval", into.interval, "From check to check: 60, 60s, 4m10s"));
  expect_duration(
      *to.add_option("--timeout", into.timeout, "When a check has failed: 10s, 2500ms"));
  to.add_option("--accepted-statuses", into.accepted_statuses,
                "HTTP statuses that count as up: 200-299,301")
      ->type_name("STATUSES");
  expect_duration(*to.add_option("--retry-interval", into.retry_interval,
                                 "From a failed check to its repetition: 20s"));
  to.add_option("--incidents", into.incidents,
                "How severe outages are: minor, major, critical; none opens no incidents")
      ->type_name("SEVERITY");
}

void add_create(CLI::App& to, const choose_verb& choose) {
  auto* create =
      add_verb(to, "create", "Create a monitor; the server has the defaults",
               examples_text({"statushivectl monitor create Shop https://example.com/",
                              "statushivectl monitor create Shop https://example.com/ "
                              "--interval 5m --timeout 2500ms",
                              "statushivectl monitor create Cache tcp://example.com:6379 --send "
                              "'PING\\r\\n' --expect PONG"}));
  const auto wanted = std::make_shared<monitor_arguments>();
  add_check_options(*create, *wanted, body_purpose::creation);
  create->add_flag("--paused", wanted->is_paused, "Do not check it yet");
  create->add_flag("--dry-run", wanted->is_trial, "Only check it once from each node");
  create->callback([choose, wanted] {
    choose([wanted](context& with) { return create_monitor(with, *wanted); });
  });
}

void add_update(CLI::App& to, const choose_verb& choose) {
  auto* update =
      add_verb(to, "update", "Change a monitor; what is not given stays as it is",
               examples_text({"statushivectl monitor update ID --name Shop --interval 5m"}));
  const auto id = add_id(*update, "Which monitor");
  const auto wanted = std::make_shared<monitor_arguments>();
  add_check_options(*update, *wanted, body_purpose::change);
  update->callback([choose, id, wanted] {
    choose([id, wanted](context& with) { return update_monitor(with, *id, *wanted); });
  });
}

void add_update_tagged(CLI::App& to, const choose_verb& choose) {
  auto* update =
      add_verb(to, "update-tagged", "Change all monitors that have a tag",
               examples_text({"statushivectl monitor update-tagged staging --interval 5m"}));
  const auto tag = std::make_shared<std::string>();
  update->add_option("TAG", *tag, "Which monitors")->required();
  const auto wanted = std::make_shared<monitor_arguments>();
  add_check_options(*update, *wanted, body_purpose::change);
  update
      ->add_option_function<bool>(
          "--active", [wanted](bool is) { (*wanted->plain)["active"] = is; },
          "Whether they are checked")
      ->type_name("yes|no");
  update->callback([=] {
    choose([=](context& with) {
      with.doing = "update monitors with the tag " + *tag;
      const auto body = fields_of(with.io, *wanted);
      return body ? change_tagged(with, *tag, *body) : body.failure();
    });
  });
}

void add_activity(CLI::App& to, const choose_verb& choose, const std::string& name,
                  const std::string& description, activity wanted) {
  auto* verb = add_verb(to, name, description,
                        "One request for each monitor. A failure does not keep the others from "
                        "being done; the exit\ncode is that of the first.\n\n" +
                            examples_text({"statushivectl monitor " + name + " ID ID"}));
  const auto ids = add_ids(*verb, "Which monitors");
  verb->callback([choose, ids, wanted] {
    choose([ids, wanted](context& with) { return set_activities(with, *ids, wanted); });
  });
}

}  // namespace
}  // namespace monitor_cpp

void add_monitor(CLI::App& to, const choose_verb& choose) {
  using namespace monitor_cpp;
  auto* monitor = add_noun(
      to, "monitor", "What is checked",
      {"statushivectl monitor create Shop https://example.com/ --interval 60s",
       "statushivectl monitor list --active", "statushivectl monitor update ID --timeout 5s"});
  add_list(*monitor, choose);
  add_show(*monitor, choose, monitor_kind, "Show a monitor with its statistics", render_details);
  add_create(*monitor, choose);
  add_update(*monitor, choose);
  add_update_tagged(*monitor, choose);
  add_activity(*monitor, choose, "pause", "Stop checking monitors", activity::paused);
  add_activity(*monitor, choose, "resume", "Check paused monitors again", activity::checked);
  add_delete(*monitor, choose, monitor_kind, "Delete a monitor and all its data",
             " and all its heartbeats");
  add_monitor_history(*monitor, choose);
  add_outages(*monitor, choose);
  add_checks(*monitor, choose);
}

}  // namespace statushive::ctl
