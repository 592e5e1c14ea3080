#pragma once

#include <chrono>
#include <optional>

#include "actors/channels/answers.hpp"
#include "proto/vocabulary/random.hpp"

namespace statushive::notify {

/// How long after a failed attempt the next one is due; nothing if there is to be none. `message`
/// is as it was before the attempt. `may_be_doubled`: the message may have arrived, and people
/// would see a repeat.
[[nodiscard]] std::optional<std::chrono::milliseconds> pause_after(const notification& message,
                                                                   const channels::verdict& found,
                                                                   bool may_be_doubled,
                                                                   random_source& random);

/// Whether another node might fare better: it has another network, address and trust store. A
/// provider that asks for patience, or refuses one subscriber, says the same to every node.
[[nodiscard]] bool may_be_this_node(const notification& message, const channels::verdict& found);

}  // namespace statushive::notify
