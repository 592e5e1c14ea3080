#pragma once

#include <tuple>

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
  /// A tuple with an `Of<Spec>` of each.
  template <template <class> class Of>
  using tuple_of = std::tuple<Of<Specs>...>;
};

/// Every kind of owned_resource, in the order of the documents.
using owned_specs = spec_list<incident_template_spec, channel_spec, notification_rule_spec>;

}  // namespace statushive
