#pragma once

#include <string>
#include <string_view>

#include "actors/channels/channel_type.hpp"

namespace statushive::channels {

/// Appends the settings that every type has: `title_template`, `text_template`, `hide_target`,
/// `proxy`, `ca_certificate` and `skip_verification`, and for mail `from_name` and `ehlo_name`. A
/// field that the type declares under one of these names keeps its own meaning.
void add_common_settings(channel_type& type);

/// The value of such a setting: `true` for a switch that is on, and empty if it is not set or the
/// name is that of the type's own field.
[[nodiscard]] std::string common_setting(const channel_type& type, const json::object& settings,
                                         std::string_view name);

}  // namespace statushive::channels
