#pragma once

#include "actors/gateway/notification_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

[[nodiscard]] const resource<shown_notification>& one_notification_resource();
[[nodiscard]] const resource<notification_list>& notification_list_resource();
[[nodiscard]] const resource<nothing, notification_query>& notification_query_resource();
/// The body of a test of a channel that is not saved.
[[nodiscard]] const resource<nothing, channel_spec>& unsaved_channel_resource();

}  // namespace statushive::rest
