#include <memory>
#include <optional>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/nouns/incident_options.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "cluster/ctl/resource_verbs.hpp"
#include "cluster/ctl/table.hpp"

namespace statushive::ctl {
namespace incident_cpp {
namespace {

namespace json = boost::json;

constexpr resource_kind incidents{"incident", "/api/incidents", "incident", "title"};

std::string render_list(const json::object& answer) {
  table listed({{"ID"}, {"STATUS"}, {"SEVERITY"}, {"STARTED"}, {"RESOLVED"}, {"TITLE"}});
  for (const auto* incident : objects_of(answer, "incidents")) {
    listed.add({text_of(*incident, "id"), text_of(*incident, "status"),
                text_of(*incident, "severity"), text_of(*incident, "started_at"),
                text_of(*incident, "resolved_at"), text_of(*incident, "title")});
  }
  return listed.str();
}

std::string render_details(const json::object& answer) {
  const auto& incident = object_of(answer, "incident");
  auto text = property_lines({
      {"id", text_of(incident, "id")},
      {"title", text_of(incident, "title")},
      {"status", text_of(incident, "status")},
      {"severity", text_of(incident, "severity")},
      {"source", text_of(incident, "source")},
      {"monitors", joined(texts_of(incident, "affected_monitor_ids"))},
      {"status page", text_of(incident, "status_page_id")},
      {"acknowledged by", text_of(incident, "acknowledged_by")},
      {"acknowledged", text_of(incident, "acknowledged_at")},
      {"started", text_of(incident, "started_at")},
      {"updated", text_of(incident, "updated_at")},
      {"resolved", text_of(incident, "resolved_at")},
      {"postmortem", text_of(incident, "postmortem")},
  });
  const auto updates = objects_of(incident, "incident_updates");
  if (updates.empty()) return text;
  table said({{"TIME"}, {"STATUS"}, {"MESSAGE"}});
  for (const auto* update : updates)
    said.add(
        {text_of(*update, "created_at"), text_of(*update, "status"), text_of(*update, "message")});
  return text + '\n' + said.str();
}

/// What is now true of an incident.
std::string render_standing(const json::object& answer) {
  return incidents.named(answer) + " is " +
         printable(text_of(object_of(answer, "incident"), "status")) + '\n';
}

struct list_arguments {
  std::optional<std::string> status;
  std::optional<std::string> monitor;
  list_page page;
};

result<void> list_incidents(context& with, const list_arguments& wanted) {
  with.doing = "list incidents";
  auto path = std::string(incidents.collection) + '?' + wanted.page.query();
  if (wanted.status) path += "&status=" + *wanted.status;
  if (wanted.monitor) path += "&monitor_id=" + percent_encoded(*wanted.monitor);
  const auto answer = with.api.call("GET", path);
  if (!answer) return answer.failure();
  return print_page(with, *answer, "incidents", render_list);
}

/// What was not said is left to the server's defaults, or as it is.
struct incident_arguments {
  incident_words words;
  std::vector<std::string> monitors;
  std::optional<std::string> page;
  std::optional<std::string> from;
  std::optional<std::string> postmortem;

  [[nodiscard]] json::object fields() const {
    auto body = words.fields();
    if (!monitors.empty()) {
      body["affected_monitor_ids"] = json::array(monitors.begin(), monitors.end());
    }
    if (page) body["status_page_id"] = *page;
    if (from) body["template_id"] = *from;
    if (postmortem) body["postmortem"] = *postmortem;
    return body;
  }
};

struct update_arguments {
  std::string status;
  std::optional<std::string> message;
};

result<void> post_update(context& with, const std::string& id, const update_arguments& wanted) {
  with.doing = "post an update to incident " + id;
  const json::object body{{"status", wanted.status}, {"message", wanted.message.value()}};
  const auto answer = with.api.create(incidents.path_of(id) + "/updates", json::serialize(body));
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_standing);
}

result<void> resolve(context& with, const std::string& id, const update_arguments& wanted) {
  if (wanted.message) return post_update(with, id, wanted);
  return update_one(with, incidents, id, {{"status", wanted.status}}, render_standing);
}

result<void> acknowledge(context& with, const std::string& id, bool is_withdrawn) {
  const auto render = [](const json::object& answer) {
    const auto by = text_of(object_of(answer, "incident"), "acknowledged_by");
    return incidents.named(answer) +
           (by.empty() ? " is nobody's" : " is worked on by user " + printable(by)) + '\n';
  };
  return update_one(with, incidents, id, {{"acknowledged", !is_withdrawn}}, render);
}

void add_list(CLI::App& to, const choose_verb& choose) {
  auto* list = add_verb(to, "list", "List incidents, newest first");
  const auto wanted = std::make_shared<list_arguments>();
  auto statuses = incident_status_names();
  statuses.emplace_back("open");
  expect_one_of(*list->add_option("--status", wanted->status, "Only those with this status"),
                statuses);
  list->add_option("--monitor", wanted->monitor, "Only those that affect this monitor")
      ->type_name("ID");
  add_paging(*list, wanted->page);
  list->callback([choose, wanted] {
    choose([wanted](context& with) { return list_incidents(with, *wanted); });
  });
}

/// What creation and change have in common.
void add_subject_options(CLI::App& to, incident_arguments& into) {
  to.add_option("--monitor", into.monitors, "A monitor that it affects; may be given several times")
      ->allow_extra_args(false)
      ->type_name("ID");
  to.add_option("--page", into.page, "A status page that shows it in any case")->type_name("ID");
}

void add_create(CLI::App& to, const choose_verb& choose) {
  auto* create = add_verb(
      to, "create", "Open an incident",
      examples_text({"statushivectl incident create \"Orders fail\" --severity major --monitor ID "
                     "--message \"We are on it\"",
                     "statushivectl incident create --template ID"}));
  const auto wanted = std::make_shared<incident_arguments>();
  create->add_option("TITLE", wanted->words.title, "What is wrong; needed without a template");
  add_word_options(*create, wanted->words);
  add_subject_options(*create, *wanted);
  create->add_option("--template", wanted->from, "What gives the words that are not given here")
      ->type_name("ID");
  create->callback([choose, wanted] {
    choose([wanted](context& with) {
      return create_one(with, incidents, wanted->fields(), render_standing);
    });
  });
}

void add_update(CLI::App& to, const choose_verb& choose) {
  auto* update = add_verb(to, "update", "Change an incident; what is not given stays as it is",
                          examples_text({"statushivectl incident update ID --severity critical"}));
  const auto id = add_id(*update, "Which incident");
  const auto wanted = std::make_shared<incident_arguments>();
  update->add_option("--title", wanted->words.title, "What is wrong")->type_name("TEXT");
  add_standing_options(*update, wanted->words);
  add_subject_options(*update, *wanted);
  update->add_option("--postmortem", wanted->postmortem, "What was learned from it")
      ->type_name("TEXT");
  update->callback([choose, id, wanted] {
    choose([id, wanted](context& with) {
      return update_one(with, incidents, *id, wanted->fields(), render_standing);
    });
  });
}

void add_post(CLI::App& to, const choose_verb& choose) {
  auto* post = add_verb(to, "post", "Add an update, which gives the incident its status",
                        examples_text({"statushivectl incident post ID \"Fix deployed\" --status "
                                       "monitoring"}));
  const auto id = add_id(*post, "Which incident");
  const auto wanted = std::make_shared<update_arguments>();
  post->add_option("MESSAGE", wanted->message, "What there is to say")->required();
  expect_one_of(
      *post->add_option("--status", wanted->status, "How far the work on it is")->required(),
      incident_status_names());
  post->callback([choose, id, wanted] {
    choose([id, wanted](context& with) { return post_update(with, *id, *wanted); });
  });
}

void add_resolve(CLI::App& to, const choose_verb& choose) {
  auto* verb = add_verb(to, "resolve", "Say that an incident is over",
                        examples_text({"statushivectl incident resolve ID --message \"All is well "
                                       "again\""}));
  const auto id = add_id(*verb, "Which incident");
  const auto wanted = std::make_shared<update_arguments>();
  wanted->status = "resolved";
  verb->add_option("--message", wanted->message, "With an update that says this")
      ->type_name("TEXT");
  verb->callback([choose, id, wanted] {
    choose([id, wanted](context& with) { return resolve(with, *id, *wanted); });
  });
}

void add_acknowledge(CLI::App& to, const choose_verb& choose) {
  auto* verb = add_verb(to, "acknowledge", "Say that you work on an incident");
  const auto id = add_id(*verb, "Which incident");
  const auto is_withdrawn = std::make_shared<bool>(false);
  verb->add_flag("--withdraw", *is_withdrawn, "Say that nobody does any more");
  verb->callback([choose, id, is_withdrawn] {
    choose([id, is_withdrawn](context& with) { return acknowledge(with, *id, *is_withdrawn); });
  });
}

std::string render_timeline(const json::object& answer) {
  table all({{"TIME"}, {"WHAT"}, {"WHO"}, {"STATE"}, {"TEXT"}});
  for (const auto* one : objects_of(answer, "entries")) {
    all.add({text_of(*one, "at"), text_of(*one, "type"), text_of(*one, "subject"),
             text_of(*one, "state"), text_of(*one, "text")});
  }
  return all.str();
}

result<void> show_timeline(context& with, const std::string& id) {
  with.doing = "show the timeline of incident " + id;
  const auto answer = with.api.call("GET", incidents.path_of(id) + "/timeline");
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_timeline);
}

void add_timeline(CLI::App& to, const choose_verb& choose) {
  auto* verb = add_verb(to, "timeline", "Show what monitors, people and channels did");
  const auto id = add_id(*verb, "Which incident");
  verb->callback([=] { choose([=](context& with) { return show_timeline(with, *id); }); });
}

result<void> merge(context& with, const std::vector<std::string>& ids) {
  with.doing = "merge into incident " + ids.front();
  const json::object body{{"incident_ids", json::array(ids.begin() + 1, ids.end())}};
  const auto answer =
      with.api.call("POST", incidents.path_of(ids.front()) + "/merge", json::serialize(body));
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_standing);
}

void add_merge(CLI::App& to, const choose_verb& choose) {
  auto* verb = add_verb(to, "merge", "Put open incidents into the first of them",
                        "It ends when the last of their monitors is up.");
  const auto ids = add_ids(*verb, "Which incidents");
  verb->callback([=] { choose([=](context& with) { return merge(with, *ids); }); });
}

}  // namespace
}  // namespace incident_cpp

void add_incident(CLI::App& to, const choose_verb& choose) {
  using namespace incident_cpp;
  auto* incident = add_noun(
      to, "incident", "What went wrong, and what was said about it",
      {"statushivectl incident create \"Orders fail\" --severity major",
       "statushivectl incident list --status investigating", "statushivectl incident resolve ID"});
  add_list(*incident, choose);
  add_show(*incident, choose, incidents, "Show an incident with its updates", render_details);
  add_create(*incident, choose);
  add_update(*incident, choose);
  add_post(*incident, choose);
  add_resolve(*incident, choose);
  add_acknowledge(*incident, choose);
  add_timeline(*incident, choose);
  add_merge(*incident, choose);
  add_delete(*incident, choose, incidents, "Delete an incident with all its updates",
             " and all its updates");
}

}  // namespace statushive::ctl
