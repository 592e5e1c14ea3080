#pragma once

#include <optional>
#include <string_view>

#include "proto/model/checks/reasons.hpp"

namespace statushive::checks {

// `PATH`, which must be there, or `PATH OPERATOR VALUE`.
//
//   PATH      `$` or nothing, then `.name`, `["name"]`, `[0]`; `.length` of a list
//   OPERATOR  == != < <= > >= contains
//   VALUE     JSON, or text without quotes. A number in a text is that number.

/// Errors: invalid_argument at `json_condition`, with the place of the mistake.
[[nodiscard]] result<void> validate_json_condition(std::string_view condition);

/// Nothing if it holds.
[[nodiscard]] std::optional<check_failure> judge_json(std::string_view condition,
                                                      std::string_view body);

}  // namespace statushive::checks
