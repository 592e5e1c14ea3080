#pragma once

#include <string>

#include "actors/channels/channel_type.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::channels {

inline constexpr size_t recipients_max = 20;

/// The value of one of the type's settings as the user meant it, in the form that is stored.
/// Errors: invalid_argument at `settings.NAME`, with an example and without a secret's value.
[[nodiscard]] result<json::value> checked_setting(const channel_type& type,
                                                  const channel_setting& about,
                                                  const json::value& given,
                                                  const address_policy& policy);

/// What the setting takes, with an example: "a whole number, such as 587".
[[nodiscard]] std::string allowed_for(const channel_setting& about);

/// The server that the value names, if the setting is a host or a URL.
[[nodiscard]] std::string server_in(const channel_setting& about, const std::string& value);

}  // namespace statushive::channels
