#pragma once

#include <span>
#include <string_view>

namespace statushive::rest {

/// One file below /app/, as the build made it. Points only to constants.
struct dashboard_file {
  std::string_view name;  ///< With a hash of its content, but for `index.html` and `start.js`.
  std::string_view media_type;
  size_t plain_bytes = 0;
  std::string_view gzip;
  std::string_view brotli;
};

/// Defined by the target rest_dashboard, which only the daemon links. None where it was built
/// without the dashboard.
[[nodiscard]] std::span<const dashboard_file> dashboard_files();

}  // namespace statushive::rest
