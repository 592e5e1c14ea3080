#pragma once

#include "actors/gateway/notification_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

// What channels have beside their rows.

[[nodiscard]] const resource<std::vector<channel_form>>& channel_type_list_resource();
/// The body of a test.
[[nodiscard]] const resource<nothing, json_text>& trial_resource();

[[nodiscard]] const resource<subscriber_list>& subscriber_list_resource();
[[nodiscard]] const resource<nothing, owned_query>& subscriber_query_resource();
[[nodiscard]] const resource<nothing, std::string>& unsubscription_resource();

}  // namespace statushive::rest
