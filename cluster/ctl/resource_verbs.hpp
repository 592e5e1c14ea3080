#pragma once

#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/noun.hpp"

namespace statushive::ctl {

// What the verbs of resources with the usual routes have in common.

/// A kind of resource, as people and the API call it. Points only to constants.
struct resource_kind {
  std::string_view noun;        ///< `status page`
  std::string_view collection;  ///< `/api/status-pages`
  std::string_view member;      ///< Of answers with one of them: `status_page`.
  std::string_view title;       ///< The field that people know it by: `name`.

  [[nodiscard]] std::string path_of(const std::string& id) const;
  /// `status page ID "Our status"`, of an answer with one of them.
  [[nodiscard]] std::string named(const boost::json::object& answer) const;
};

/// Creates one, at most once, and prints what `render` makes of the answer.
[[nodiscard]] result<void> create_one(context& with, const resource_kind& kind,
                                      const boost::json::object& body, const renderer& render);
/// Changes one. Errors: invalid_argument `usage` for an empty body.
[[nodiscard]] result<void> update_one(context& with, const resource_kind& kind,
                                      const std::string& id, const boost::json::object& body,
                                      const renderer& render);

/// `show ID`
void add_show(CLI::App& to, const choose_verb& choose, const resource_kind& kind,
              const std::string& description, const renderer& render);
/// `delete ID [--yes]`, which asks first; `with_it` is what goes along: ` and its updates`.
void add_delete(CLI::App& to, const choose_verb& choose, const resource_kind& kind,
                const std::string& description, const std::string& with_it = {});

}  // namespace statushive::ctl
