#include <algorithm>
#include <deque>
#include <memory>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/nouns/event_lines.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "cluster/ctl/table.hpp"

namespace statushive::ctl {
namespace event_cpp {
namespace {

namespace json = boost::json;
using namespace std::chrono_literals;

/// Between the end of a stream and the next try, doubled with each that fails.
constexpr std::chrono::milliseconds pause_min = 1s;
constexpr std::chrono::milliseconds pause_max = 30s;
/// In a row; with the pauses, some ten minutes.
constexpr int tries_max = 24;

struct wanted_events {
  std::string types;
  std::string monitor;
  std::string incident;
  std::string page;
  std::string after;
  unsigned limit = 50;

  /// Behind `last`, unless that is empty.
  [[nodiscard]] std::string path(bool follows, const std::string& last) const {
    std::string path = follows ? "/api/events?follow=true" : "/api/events?follow=false";
    const auto add = [&](const char* name, const std::string& value) {
      if (!value.empty()) path += std::string("&") + name + '=' + percent_encoded(value);
    };
    add("types", types);
    add("monitor_id", monitor);
    add("incident_id", incident);
    add("status_page_id", page);
    add("last_event_id", last);
    return path;
  }
};

std::string in_quotes(const std::string& text) {
  return text.empty() ? "" : " \"" + text + '"';
}

/// What an event is about, in a few words.
std::string subject_of(const json::object& event) {
  const auto named = [&](const char* kind, const char* member, const char* title) {
    const auto& about = object_of(event, member);
    return std::string(kind) + ' ' + text_of(about, "id") + in_quotes(text_of(about, title));
  };
  if (event.contains("monitor")) return named("monitor", "monitor", "name");
  if (event.contains("incident")) {
    return named("incident", "incident", "title") + ' ' +
           text_of(object_of(event, "incident"), "status");
  }
  if (event.contains("status_page")) return named("status page", "status_page", "name");
  if (event.contains("member")) return "member " + text_of(object_of(event, "member"), "name");
  if (event.contains("shard")) return "shard " + number_of(object_of(event, "shard"), "number");
  if (event.contains("to")) {
    const auto reason = text_of(event, "reason");
    return "monitor " + text_of(event, "monitor_id") + ' ' + text_of(event, "from") + " -> " +
           text_of(event, "to") + (reason.empty() ? "" : " (" + reason + ')');
  }
  for (const auto& [member, kind] : {std::pair{"monitor_id", "monitor "},
                                     {"incident_id", "incident "},
                                     {"status_page_id", "status page "}}) {
    if (event.contains(member)) return kind + text_of(event, member);
  }
  return {};
}

json::object parsed(const sent_event& event) {
  auto object = parse_answer(event.data);
  return object ? *std::move(object) : json::object();
}

result<void> list_events(context& with, const wanted_events& wanted) {
  with.doing = "list events";
  std::deque<sent_event> latest;
  event_lines lines([&](const sent_event& event) {
    latest.push_back(event);
    if (latest.size() > wanted.limit) latest.pop_front();
  });
  const auto read = with.api.download("GET", wanted.path(false, wanted.after), {},
                                      [&](std::string_view part) { return lines.take(part); });
  if (!read) return read;
  if (with.output == output_format::json) {
    for (const auto& event : latest)
      with.io.out << event.data << '\n';
    return {};
  }
  table events({{"ID"}, {"TIME"}, {"EVENT"}, {"SUBJECT"}});
  for (const auto& event : latest) {
    const auto about = parsed(event);
    events.add({event.id, text_of(about, "at"), event.type, subject_of(about)});
  }
  with.io.out << events.str();
  return {};
}

void print(const context& with, const sent_event& event) {
  if (with.output == output_format::json) {
    with.io.out << event.data << std::endl;
    return;
  }
  const auto about = parsed(event);
  const auto at = text_of(about, "at");
  const auto subject = subject_of(about);
  with.io.out << printable((at.empty() ? "" : at + "  ") + event.type +
                           (subject.empty() ? "" : "  " + subject))
              << std::endl;
}

bool is_passing(const error& why) {
  return why.code() == errc::unavailable || why.code() == errc::deadline_exceeded;
}

/// Goes on where it was whenever the connection ends, until it cannot.
result<void> follow_events(context& with, const wanted_events& wanted) {
  with.doing = "follow events";
  bool has_begun = false;
  int failed = 0;
  auto pause = pause_min;
  auto last = wanted.after;
  for (;;) {
    event_lines lines([&](const sent_event& event) { print(with, event); });
    const auto read =
        with.api.download("GET", wanted.path(true, last), {}, [&](std::string_view part) {
          has_begun = true;
          failed = 0;
          pause = pause_min;
          auto taken = lines.take(part);
          if (taken && !with.io.out) {
            return result<void>(error(errc::internal, "no_output", "the output takes no more"));
          }
          return taken;
        });
    if (!lines.last_id().empty()) last = lines.last_id();
    if (!read) {
      const auto& why = read.failure();
      if (why.reason() == "events_expired" && has_begun) {
        with.io.err << "events behind " << last << " are lost: " << why.message() << '\n';
        last.clear();
      } else if (!has_begun || !is_passing(why) || ++failed == tries_max) {
        return read;
      }
    }
    with.io.pause(pause);
    pause = std::min(pause * 2, pause_max);
  }
}

void add_filters(CLI::App& to, wanted_events& into) {
  to.add_option("--types", into.types, "Only these: monitor_transitioned,incident_*")
      ->type_name("TYPES");
  to.add_option("--monitor", into.monitor, "Only what concerns this monitor")->type_name("ID");
  to.add_option("--incident", into.incident, "Only what concerns this incident")->type_name("ID");
  to.add_option("--page", into.page, "Only what concerns this status page")->type_name("ID");
  to.add_option("--after", into.after, "Only what came behind the event with this id")
      ->type_name("ID");
}

}  // namespace
}  // namespace event_cpp

void add_event(CLI::App& to, const choose_verb& choose) {
  using namespace event_cpp;
  auto* event = add_noun(to, "event", "What happens in the account, as it happens",
                         {"statushivectl event follow",
                          "statushivectl event follow --types monitor_transitioned -o json",
                          "statushivectl event list --monitor ID --limit 10"});
  auto* list = add_verb(*event, "list", "List the latest events that are kept, the newest last",
                        "With -o json one event a line.");
  const auto listed = std::make_shared<wanted_events>();
  add_filters(*list, *listed);
  list->add_option("--limit", listed->limit, "How many to show at most")
      ->capture_default_str()
      ->type_name("NUMBER");
  list->callback(
      [choose, listed] { choose([listed](context& with) { return list_events(with, *listed); }); });
  auto* follow =
      add_verb(*event, "follow", "Print events as they happen, until it is interrupted",
               "Goes on where it was after a lost connection. With -o json one event a line.");
  const auto followed = std::make_shared<wanted_events>();
  add_filters(*follow, *followed);
  follow->callback([choose, followed] {
    choose([followed](context& with) { return follow_events(with, *followed); });
  });
}

}  // namespace statushive::ctl
