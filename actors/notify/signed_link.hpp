#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/identity/cluster_key.hpp"

namespace statushive::notify {

/// What a link in a message lets its reader do without a login: one thing, to one subject.
enum class link_purpose : uint8_t { alert, confirm, unsubscribe };

/// `/alert/TOKEN`. `ids` are raw: a notification's, or a page's and a subscriber's.
[[nodiscard]] std::string link_path(link_purpose purpose, std::string_view ids,
                                    const cluster::cluster_key& key);
/// Nothing unless this cluster made the token for the purpose.
[[nodiscard]] std::optional<std::string> ids_in(link_purpose purpose, std::string_view token,
                                                const cluster::cluster_key& key);

}  // namespace statushive::notify
