#pragma once

#include <optional>
#include <string>

#include "actors/channels/channel_type.hpp"

namespace statushive::channels {

// JSON trees whose strings have holes: `{title|cut:250}`. Values go into leaves and are never
// searched for holes, so nothing that they hold changes a body's structure.

/// In one tree.
inline constexpr size_t holes_max = 100;

/// Why the tree cannot be filled for the type; follows the tree's name in a sentence.
[[nodiscard]] std::optional<std::string> mistake_in(const json::value& tree,
                                                    const channel_type& type);

/// Where the result goes.
enum class hole_place : uint8_t { body, url, other };

/// Null when nothing is left of it. `values` has each by its whole name: `monitor.name`.
/// REQUIRES: no mistake_in the tree
[[nodiscard]] json::value filled(const json::value& tree, const channel_type& type,
                                 const json::object& values, hole_place place);

}  // namespace statushive::channels
