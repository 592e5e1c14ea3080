#pragma once

#include <string_view>

#include "proto/model/monitor.hpp"

namespace statushive {

// What follows from the table of check types: which addresses and which fields each has.

/// The type that has the URL's scheme; http if none has.
[[nodiscard]] monitor_type type_of_url(std::string_view url);

/// Where a check of that type goes. Errors: invalid_argument at `url`.
[[nodiscard]] result<url_target> target_of(monitor_type type, std::string_view url);

/// Whether its checks send anything to the host of their URL.
[[nodiscard]] bool is_contacted(monitor_type type);

/// Whether a monitor of that type has a use for the field, named as in the API. Those that no type
/// claims are of all.
[[nodiscard]] bool has_field(monitor_type type, std::string_view name);

/// Whether the URL is one of the spec's type, and the fields of other types are at their defaults.
/// Errors: invalid_argument at the field.
[[nodiscard]] result<void> validate_for_type(const monitor_spec& spec);

/// Whether what a check of the one finds holds for the other.
[[nodiscard]] bool is_same_check(const monitor_spec& one, const monitor_spec& other);

}  // namespace statushive
