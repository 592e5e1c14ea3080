#pragma once

#include <string>
#include <string_view>

#include "rest/documents/outline.hpp"

namespace statushive::rest {

enum class llms_extent : uint8_t { brief, with_examples };

/// The whole API as one text in Markdown, in English, for agents: everything that the pages say,
/// each thing once.
[[nodiscard]] std::string llms_text_of(const outline& routes, std::string_view version,
                                       llms_extent extent);

}  // namespace statushive::rest
