#pragma once

#include <string>

namespace statushive::rest {

// The table of options, for people.

[[nodiscard]] std::string help_text();
/// statushived(8)
[[nodiscard]] std::string manual_text();
/// A file for `--config` in which every option is explained and none is set.
[[nodiscard]] std::string example_text();

}  // namespace statushive::rest
