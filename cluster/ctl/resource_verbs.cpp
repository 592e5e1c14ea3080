#include "cluster/ctl/resource_verbs.hpp"

#include <algorithm>
#include <memory>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "cluster/ctl/question.hpp"
#include "cluster/ctl/table.hpp"

namespace statushive::ctl {
namespace {

result<void> show_one(context& with, const resource_kind& kind, const std::string& id,
                      const renderer& render) {
  with.doing = "show " + std::string(kind.noun) + ' ' + id;
  const auto answer = with.api.call("GET", kind.path_of(id));
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render);
}

result<void> delete_one(context& with, const resource_kind& kind, const std::string& id,
                        const std::string& with_it, certainty how) {
  const auto subject = std::string(kind.noun) + ' ' + id;
  with.doing = "delete " + subject;
  auto confirmed = confirm(with, how, [&]() -> result<std::string> {
    const auto answer = with.api.call("GET", kind.path_of(id));
    if (!answer) return answer.failure();
    const auto body = parse_answer(*answer);
    if (!body) return body.failure();
    return "delete " + kind.named(*body) + with_it + '?';
  });
  if (!confirmed) return confirmed;
  const auto answer = with.api.call("DELETE", kind.path_of(id));
  if (!answer) return answer.failure();
  return print_answer(with, *answer,
                      [&](const auto&) { return printable(subject) + " is deleted\n"; });
}

}  // namespace

std::string resource_kind::path_of(const std::string& id) const {
  return std::string(collection) + '/' + percent_encoded(id);
}

std::string resource_kind::named(const boost::json::object& answer) const {
  const auto& shown = object_of(answer, member);
  return printable(std::string(noun) + ' ' + text_of(shown, "id") + " \"" + text_of(shown, title) +
                   '"');
}

result<void> create_one(context& with, const resource_kind& kind, const boost::json::object& body,
                        const renderer& render) {
  with.doing = "create " + std::string(kind.noun);
  if (const auto title = text_of(body, kind.title); !title.empty()) {
    with.doing += " \"" + title + '"';
  }
  const auto answer = with.api.create(std::string(kind.collection), boost::json::serialize(body));
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render);
}

result<void> update_one(context& with, const resource_kind& kind, const std::string& id,
                        const boost::json::object& body, const renderer& render) {
  with.doing = "update " + std::string(kind.noun) + ' ' + id;
  if (body.empty()) {
    std::string noun(kind.noun);
    std::replace(noun.begin(), noun.end(), ' ', '-');
    return error(errc::invalid_argument, "usage", "nothing is given to change")
        .hinting("statushivectl " + noun + " update --help");
  }
  const auto answer = with.api.call("PUT", kind.path_of(id), boost::json::serialize(body));
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render);
}

void add_show(CLI::App& to, const choose_verb& choose, const resource_kind& kind,
              const std::string& description, const renderer& render) {
  auto* show = add_verb(to, "show", description);
  const auto id = add_id(*show, "Which " + std::string(kind.noun));
  show->callback([=] { choose([=](context& with) { return show_one(with, kind, *id, render); }); });
}

void add_delete(CLI::App& to, const choose_verb& choose, const resource_kind& kind,
                const std::string& description, const std::string& with_it) {
  auto* remove = add_verb(to, "delete", description,
                          "Asks before it deletes; where there is no terminal, --yes is needed.");
  const auto id = add_id(*remove, "Which " + std::string(kind.noun));
  const auto is_sure = std::make_shared<bool>(false);
  remove->add_flag("--yes", *is_sure, "Do not ask");
  remove->callback([=] {
    choose([=](context& with) {
      return delete_one(with, kind, *id, with_it, *is_sure ? certainty::is_sure : certainty::asks);
    });
  });
}

}  // namespace statushive::ctl
