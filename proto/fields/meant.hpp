#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "proto/fields/field.hpp"

namespace statushive {

/// The text as the field holds it, made of what people typed or pasted. What makes no sense stays,
/// for the checks that follow to name; secrets always do.
[[nodiscard]] std::string meant_text(const field& about, std::string_view typed);

/// The value in the one form that everything behind the door knows: ids in lower case, times as
/// rfc3339() writes them, `"60"` as 60. Nothing if the field does not take it. REQUIRES: the field
/// is no list, and the value not null.
[[nodiscard]] std::optional<json_value> meant_value(const field& about, const json_value& given);

}  // namespace statushive
