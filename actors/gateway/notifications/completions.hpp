#pragma once

#include "actors/gateway/control/control_owned_gateway.hpp"

namespace statushive {

/// Checks and seals the settings by the channel's type, and adds what `apply` needs of that.
/// REQUIRES: the services have a notifier
template <>
struct completion<channel_spec> {
  [[nodiscard]] result<void> complete(const gateway_services& with, const caller& who,
                                      const channel_spec* before, changes<channel_spec>& patch);
  /// Shows the keys that were generated, this once.
  void reveal(channel_spec& made) const;

  json_text generated;
};

/// Adds the warnings.
void annotate(const gateway_services& with, channel_spec& shown);

/// Adds the offsets of the time zone.
template <>
struct completion<notification_rule_spec> {
  [[nodiscard]] static result<void> complete(const gateway_services& with, const caller& who,
                                             const notification_rule_spec* before,
                                             changes<notification_rule_spec>& patch);
  static void reveal(notification_rule_spec& /*made*/) {}
};

}  // namespace statushive
