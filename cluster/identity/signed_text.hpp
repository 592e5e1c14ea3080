#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/identity/cluster_key.hpp"

namespace statushive::cluster {

// What a node hands out and any node takes back, without a row for it. Anybody can read it.

/// In base64url.
[[nodiscard]] std::string signed_text(const cluster_key& key, std::string_view purpose,
                                      std::string_view bytes);
/// Nothing unless this cluster signed it for the purpose.
[[nodiscard]] std::optional<std::string> verified_text(const cluster_key& key,
                                                       std::string_view purpose,
                                                       std::string_view token);

}  // namespace statushive::cluster
