#pragma once

#include "proto/model/monitor.hpp"

namespace statushive::checks {

/// Whether a check can do what the spec says, whose secrets are open. Asked before a change is
/// proposed, and not when it is applied: libraries and zones may differ between nodes. Errors:
/// invalid_argument at the field.
[[nodiscard]] result<void> validate_options(const monitor_spec& spec);

// Errors: invalid_argument at the field.
[[nodiscard]] result<url_target> proxy_of(const monitor_spec& spec);
[[nodiscard]] result<url_target> resolver_of(const monitor_spec& spec);

/// RFC 6454, 5.
[[nodiscard]] inline bool is_same_origin(const url_target& one, const url_target& other) {
  return one.is_tls == other.is_tls && one.host == other.host && one.port == other.port;
}

}  // namespace statushive::checks
