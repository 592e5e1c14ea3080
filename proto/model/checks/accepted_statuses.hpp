#pragma once

#include <cstdint>
#include <string_view>

#include "proto/vocabulary/result.hpp"

namespace statushive {

/// Which statuses of an answer are a success, as people write it: numbers and ranges, such as
/// `200-299,301`.
inline constexpr std::string_view default_accepted_statuses = "200-299";
inline constexpr size_t accepted_statuses_characters_max = 200;
inline constexpr uint16_t status_min = 100;
inline constexpr uint16_t status_max = 599;

/// Errors: invalid_argument at `accepted_statuses`.
[[nodiscard]] result<void> validate_accepted_statuses(std::string_view statuses);

/// Whether they have the status. REQUIRES: they are valid
[[nodiscard]] bool accepts(std::string_view statuses, uint16_t status);

/// The one that stands first; 0 where they are not valid.
[[nodiscard]] uint16_t first_accepted(std::string_view statuses);

}  // namespace statushive
