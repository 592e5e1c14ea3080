#include "proto/model/notifications/notification.hpp"

#include <memory>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/nouns/field_options.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "cluster/ctl/resource_verbs.hpp"
#include "cluster/ctl/table.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::ctl {
namespace {

namespace json = boost::json;

/// `404 no_service`, of the latest attempt.
std::string providers_answer(const json::object& message) {
  const auto attempts = objects_of(message, "attempts");
  if (attempts.empty()) return {};
  const auto status = number_of(*attempts.back(), "status");
  const auto words = text_of(*attempts.back(), "words");
  return std::string(trimmed(words.starts_with(status) ? words : status + ' ' + words));
}

std::string render_channel_types(const json::object& answer) {
  table types({{"TYPE"}, {"WHAT"}, {"NEEDS"}});
  for (const auto* type : objects_of(answer, "channel_types")) {
    std::vector<std::string> needed;
    for (const auto* setting : objects_of(*type, "settings")) {
      if (yes_or_no(*setting, "required") == "yes") needed.push_back(text_of(*setting, "name"));
    }
    types.add({text_of(*type, "name"), text_of(*type, "label"), joined(needed)});
  }
  return types.str();
}

std::string render_channel_type(const json::object& type) {
  table settings({{"SETTING"}, {"KIND"}, {"NEEDED"}, {"SECRET"}, {"DEFAULT"}, {"EXAMPLE"}});
  std::string descriptions;
  for (const auto* one : objects_of(type, "settings")) {
    const auto choices = texts_of(*one, "choices");
    settings.add({text_of(*one, "name"),
                  choices.empty() ? text_of(*one, "kind") : joined(choices, "|"),
                  yes_or_no(*one, "required"), yes_or_no(*one, "secret"), text_of(*one, "default"),
                  text_of(*one, "example")});
    if (const auto description = text_of(*one, "description"); !description.empty())
      descriptions += '\n' + printable(text_of(*one, "name") + ": " + description);
  }
  return settings.str() + (descriptions.empty() ? "" : descriptions + '\n');
}

result<void> show_channel_types(context& with, const std::string& wanted) {
  with.doing = "list channel types";
  const auto answer = with.api.call("GET", "/api/channel-types");
  if (!answer) return answer.failure();
  if (wanted.empty()) return print_answer(with, *answer, render_channel_types);
  const auto all = parse_answer(*answer);
  if (!all) return all.failure();
  for (const auto* type : objects_of(*all, "channel_types")) {
    if (text_of(*type, "name") == folded_name(wanted))
      return print_answer(with, json::serialize(*type), render_channel_type);
  }
  return error(errc::not_found, "not_found", "there is no type '" + wanted + "'")
      .hinting("statushivectl channel types");
}

result<void> send_test(context& with, const std::string& id, json::object body) {
  with.doing = "test channel " + id;
  if (auto read = read_secrets(with.io, body); !read) return read;
  const auto answer = with.api.call("POST", "/api/channels/" + percent_encoded(id) + "/test",
                                    json::serialize(body));
  if (!answer) return answer.failure();
  const auto parsed = parse_answer(*answer);
  if (!parsed) return parsed.failure();
  const auto& message = object_of(*parsed, "notification");
  const auto said = providers_answer(message);
  const bool is_accepted = text_of(message, "state") == "accepted";
  auto printed = print_answer(with, *answer, [&](const auto&) {
    return is_accepted ? "the test was accepted after " + duration_of_ms(message, "latency_ms") +
                             ": " + printable(said) + '\n'
                       : "";
  });
  if (is_accepted) return printed;
  return error(errc::failed_precondition, "test_failed",
               said.empty() ? "no node has sent it yet" : said);
}

std::string render_notifications(const json::object& answer) {
  table all({{"ID"},
             {"TIME"},
             {"CHANNEL"},
             {"STATE"},
             {"TRIES", table::alignment::right},
             {"LATENCY", table::alignment::right},
             {"TITLE"},
             {"ANSWER"}});
  for (const auto* one : objects_of(answer, "notifications")) {
    all.add({text_of(*one, "id"), text_of(*one, "created_at"), text_of(*one, "channel_name"),
             text_of(*one, "state"), number_of(*one, "attempt_count"),
             duration_of_ms(*one, "latency_ms"), text_of(*one, "title"), providers_answer(*one)});
  }
  return all.str();
}

struct wanted_notifications {
  std::string channel;
  std::string monitor;
  std::string state;
  list_page page;
};

result<void> list_notifications(context& with, const wanted_notifications& wanted) {
  with.doing = "list notifications";
  auto path = "/api/notifications?" + wanted.page.query();
  if (!wanted.channel.empty()) path += "&channel_id=" + percent_encoded(wanted.channel);
  if (!wanted.monitor.empty()) path += "&subject_id=" + percent_encoded(wanted.monitor);
  if (!wanted.state.empty()) path += "&state=" + wanted.state;
  const auto answer = with.api.call("GET", path);
  if (!answer) return answer.failure();
  return print_page(with, *answer, "notifications", render_notifications);
}

result<void> send_again(context& with, const std::string& id) {
  with.doing = "retry notification " + id;
  const auto answer =
      with.api.call("POST", "/api/notifications/" + percent_encoded(id) + "/retry", "{}");
  if (!answer) return answer.failure();
  return print_answer(with, *answer,
                      [&](const auto&) { return "notification " + printable(id) + " is due\n"; });
}

void add_channel_verbs(CLI::App& to, const choose_verb& choose) {
  auto* types = add_verb(to, "types", "List the types of channels, or the settings of one",
                         examples_text({"statushivectl channel types slack",
                                        "statushivectl channel create Ops slack --set url=-"}));
  const auto type = std::make_shared<std::string>();
  types->add_option("TYPE", *type, "Which type");
  types->callback([=] { choose([=](context& with) { return show_channel_types(with, *type); }); });

  auto* test = add_verb(to, "test", "Send a test, and show what the provider said",
                        "What --set gives is not saved.");
  const auto id = add_id(*test, "Which channel");
  auto settings = named_fields(channel_spec::rows());
  std::erase_if(settings, [](const field* one) { return one->name != "settings"; });
  const auto body = add_fields(*test, settings, body_purpose::change);
  test->callback([=] { choose([=](context& with) { return send_test(with, *id, *body); }); });
}

}  // namespace

void add_notification(CLI::App& to, const choose_verb& choose) {
  add_channel_verbs(*to.get_subcommand("channel"), choose);
  auto* noun = add_noun(to, "notification", "What was told to whom",
                        {"statushivectl notification list --state failed"});
  auto* list = add_verb(*noun, "list", "List notifications, the newest first",
                        "With -o json also their text and attempts.");
  const auto wanted = std::make_shared<wanted_notifications>();
  list->add_option("--channel", wanted->channel, "Only those for this channel")->type_name("ID");
  list->add_option("--monitor", wanted->monitor, "Only those about this monitor")->type_name("ID");
  const auto& states = choice_names<notification_state>;
  expect_one_of(*list->add_option("--state", wanted->state, "Only those in this state"),
                {states.begin(), states.end()});
  add_paging(*list, wanted->page);
  list->callback([=] { choose([=](context& with) { return list_notifications(with, *wanted); }); });

  auto* retry = add_verb(*noun, "retry", "Send a notification now, or again");
  const auto id = add_id(*retry, "Which notification");
  retry->callback([=] { choose([=](context& with) { return send_again(with, *id); }); });
}

}  // namespace statushive::ctl
