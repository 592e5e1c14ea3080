#pragma once

#include <tuple>
#include <variant>

#include "proto/model/incident_template.hpp"
#include "proto/model/notifications/notification_rule.hpp"

namespace statushive {

template <owned_spec... Specs>
struct spec_list {
  /// `each([]<class Spec>() { ... })`
  template <class Do>
  static void each(Do&& todo) {
    (todo.template operator()<Specs>(), ...);
  }
  /// A constant table, and behind it what `[]<class Spec>() { return std::array{...}; }` says of
  /// each.
  template <class Table, class Rows>
  [[nodiscard]] static constexpr auto extend(const Table& table, Rows rows) {
    return concatenated(table, rows.template operator()<Specs>()...);
  }
  template <class... Others>
  using commands_and = std::variant<Others..., create_owned<Specs>..., update_owned<Specs>...,
                                    delete_owned<Specs>...>;
  /// A tuple with an `Of<Spec>` of each.
  template <template <class> class Of>
  using tuple_of = std::tuple<Of<Specs>...>;
};

/// Every kind of owned_resource, in the order of the documents.
using owned_specs = spec_list<incident_template_spec, channel_spec, notification_rule_spec>;

}  // namespace statushive
