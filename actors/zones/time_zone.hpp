#pragma once

#include <string_view>

namespace statushive {

/// Whether the system's database has the IANA time zone (`Europe/Paris`). UTC is always there.
/// Reads a few bytes of a small file.
[[nodiscard]] bool is_time_zone(std::string_view name);

}  // namespace statushive
