#include "proto/model/status_page.hpp"

#include <memory>
#include <optional>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/question.hpp"
#include "cluster/ctl/resource_verbs.hpp"
#include "cluster/ctl/table.hpp"

namespace statushive::ctl {
namespace status_page_cpp {
namespace {

namespace json = boost::json;

constexpr resource_kind pages{"status page", "/api/status-pages", "status_page", "name"};

std::string render_list(const json::object& answer) {
  using enum table::alignment;
  table listed({{"ID"}, {"NAME"}, {"SLUG"}, {"PUBLIC"}, {"MONITORS", right}});
  for (const auto* page : objects_of(answer, "status_pages")) {
    listed.add({text_of(*page, "id"), text_of(*page, "name"), text_of(*page, "slug"),
                yes_or_no(*page, "is_public"),
                std::to_string(texts_of(*page, "monitor_ids").size())});
  }
  return listed.str();
}

std::string render_details(const json::object& answer) {
  const auto& page = object_of(answer, pages.member);
  std::vector<std::string> monitors;
  for (const auto* monitor : objects_of(answer, "monitors"))
    monitors.push_back(text_of(*monitor, "name"));
  return property_lines({
      {"id", text_of(page, "id")},
      {"name", text_of(page, "name")},
      {"slug", text_of(page, "slug")},
      {"description", text_of(page, "description")},
      {"public", yes_or_no(page, "is_public")},
      {"password", yes_or_no(page, "has_password")},
      {"monitors", joined(monitors)},
      {"domains", joined(texts_of(page, "domains"))},
      {"theme", text_of(page, "theme")},
      {"accent color", text_of(page, "accent_color")},
      {"language", text_of(page, "language")},
      {"time zone", text_of(page, "time_zone")},
      {"response times", yes_or_no(page, "show_response_times")},
      {"indexed", yes_or_no(page, "indexed")},
      {"created", text_of(page, "created_at")},
      {"updated", text_of(page, "updated_at")},
  });
}

/// With an address to click.
renderer standing_at(const std::string& server) {
  return [server](const json::object& answer) {
    return pages.named(answer) + " is at " + server + "/status/" +
           printable(text_of(object_of(answer, pages.member), "slug")) + '\n';
  };
}

result<void> list_pages(context& with, const list_page& page) {
  with.doing = "list status pages";
  const auto answer = with.api.call("GET", std::string(pages.collection) + '?' + page.query());
  if (!answer) return answer.failure();
  return print_page(with, *answer, "status_pages", render_list);
}

/// What was not said is left to the server's defaults, or as it is.
struct page_arguments {
  std::optional<std::string> name;
  std::optional<std::string> slug;
  std::optional<std::string> description;
  std::optional<std::string> theme;
  std::optional<std::string> accent_color;
  std::optional<std::string> language;
  std::optional<std::string> time_zone;
  std::vector<std::string> monitors;
  std::vector<std::string> domains;
  std::optional<std::string> is_public;
  bool asks_password = false;
  bool reads_password = false;
  bool has_no_password = false;
};

/// The fields to send, with the password. Errors: those of ask_new_password.
result<json::object> fields_of(const context& with, const page_arguments& given) {
  json::object body;
  const auto add = [&](const char* field, const std::optional<std::string>& value) {
    if (value) body[field] = *value;
  };
  add("name", given.name);
  add("slug", given.slug);
  add("description", given.description);
  add("theme", given.theme);
  add("accent_color", given.accent_color);
  add("language", given.language);
  add("time_zone", given.time_zone);
  if (!given.monitors.empty()) {
    body["monitor_ids"] = json::array(given.monitors.begin(), given.monitors.end());
  }
  if (!given.domains.empty()) {
    body["domains"] = json::array(given.domains.begin(), given.domains.end());
  }
  if (given.is_public) body["is_public"] = *given.is_public == "yes";
  if (given.has_no_password) body["password"] = nullptr;
  if (!given.asks_password && !given.reads_password) return body;
  const auto source = given.reads_password ? password_source::input : password_source::terminal;
  const auto password = ask_new_password(with, source, "password for the page's readers");
  if (!password) return password.failure();
  body["password"] = *password;
  return body;
}

result<void> create_page(context& with, const page_arguments& wanted) {
  with.doing = "create status page \"" + wanted.name.value() + '"';
  const auto body = fields_of(with, wanted);
  if (!body) return body.failure();
  return create_one(with, pages, *body, standing_at(with.api.server()));
}

result<void> update_page(context& with, const std::string& id, const page_arguments& wanted) {
  with.doing = "update status page " + id;
  const auto body = fields_of(with, wanted);
  if (!body) return body.failure();
  return update_one(with, pages, id, *body, standing_at(with.api.server()));
}

void add_list(CLI::App& to, const choose_verb& choose) {
  auto* list = add_verb(to, "list", "List status pages by name");
  const auto page = std::make_shared<list_page>();
  add_paging(*list, *page);
  list->callback(
      [choose, page] { choose([page](context& with) { return list_pages(with, *page); }); });
}

/// What creation and change have in common.
void add_page_options(CLI::App& to, page_arguments& into) {
  to.add_option("--slug", into.slug, "Its name in its address: /status/SLUG")->type_name("SLUG");
  to.add_option("--monitor", into.monitors, "A monitor to show; may be given several times")
      ->allow_extra_args(false)
      ->type_name("ID");
  to.add_option("--description", into.description, "What stands below its name")->type_name("TEXT");
  expect_one_of(*to.add_option("--public", into.is_public, "Whether others can see it"),
                {"yes", "no"});
  expect_one_of(*to.add_option("--theme", into.theme, "Its colours"),
                names_of({page_theme::automatic, page_theme::light, page_theme::dark}));
  to.add_option("--accent-color", into.accent_color, "Of links and marks, such as #0a7d33")
      ->type_name("COLOR");
  expect_one_of(*to.add_option("--language", into.language, "Of its own words"),
                names_of({page_language::english, page_language::french}));
  to.add_option("--time-zone", into.time_zone, "Such as Europe/Paris")->type_name("NAME");
  to.add_option("--domain", into.domains,
                "A host name that shows it, too; may be given several times")
      ->allow_extra_args(false)
      ->type_name("HOST");
  auto* asks = to.add_flag("--password", into.asks_password, "Ask for a password for its readers");
  to.add_flag("--password-stdin", into.reads_password,
              "Read a password for its readers from a line of stdin")
      ->excludes(asks);
}

void add_create(CLI::App& to, const choose_verb& choose) {
  auto* create = add_verb(to, "create", "Create a status page; the server has the defaults",
                          examples_text({"statushivectl status-page create \"My Status\" --monitor "
                                         "ID --monitor ID"}));
  const auto wanted = std::make_shared<page_arguments>();
  create->add_option("NAME", wanted->name, "Its heading")->required();
  add_page_options(*create, *wanted);
  create->callback(
      [choose, wanted] { choose([wanted](context& with) { return create_page(with, *wanted); }); });
}

void add_update(CLI::App& to, const choose_verb& choose) {
  auto* update =
      add_verb(to, "update", "Change a status page; what is not given stays as it is",
               "Monitors and domains that are given take the place of those that it has.\n\n" +
                   examples_text({"statushivectl status-page update ID --theme dark --public no"}));
  const auto id = add_id(*update, "Which status page");
  const auto wanted = std::make_shared<page_arguments>();
  update->add_option("--name", wanted->name, "Its heading")->type_name("NAME");
  add_page_options(*update, *wanted);
  update->add_flag("--no-password", wanted->has_no_password, "Ask its readers for none any more");
  update->callback([choose, id, wanted] {
    choose([id, wanted](context& with) { return update_page(with, *id, *wanted); });
  });
}

}  // namespace
}  // namespace status_page_cpp

void add_status_page(CLI::App& to, const choose_verb& choose) {
  using namespace status_page_cpp;
  auto* page = add_noun(to, "status-page", "What others see of your monitors",
                        {"statushivectl status-page create \"My Status\" --monitor ID",
                         "statushivectl status-page update ID --theme dark"});
  add_list(*page, choose);
  add_show(*page, choose, pages, "Show a status page with its monitors", render_details);
  add_create(*page, choose);
  add_update(*page, choose);
  add_delete(*page, choose, pages, "Delete a status page; its monitors and incidents stay");
}

}  // namespace statushive::ctl
