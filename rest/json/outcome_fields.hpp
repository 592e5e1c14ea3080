#pragma once

#include <string_view>

#include "proto/fields/resource.hpp"

namespace statushive::rest {

// Answers that show no resource.

/// `{"deleted": true}`
[[nodiscard]] const resource<nothing>& deletion_resource();
/// `{"status": "ok"}`, of a node that runs.
[[nodiscard]] const resource<nothing>& liveness_resource();
/// `{"status": "ready"}`, of a node that can serve.
/// Shows a warning.
[[nodiscard]] const resource<std::string>& readiness_resource();
/// Leaves an empty warning out: probes may compare the whole body.
[[nodiscard]] std::string readiness_text(const std::string& warning);

}  // namespace statushive::rest
