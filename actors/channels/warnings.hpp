#pragma once

#include <string>
#include <vector>

#include "actors/channels/channel_type.hpp"

namespace statushive::channels {

/// What is doubtful about a channel that is accepted all the same, as sentences without secrets.
/// `settings` include the secret ones. `server` is the address that its links begin with.
[[nodiscard]] std::vector<std::string> warnings_about(const channel_type& type,
                                                      const json::object& settings,
                                                      const std::string& server);

}  // namespace statushive::channels
