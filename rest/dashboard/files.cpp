#include <vector>

#include "rest/handlers/dashboard/dashboard_file.hpp"

namespace statushive::rest {

std::span<const dashboard_file> dashboard_files() {
  static const std::vector<dashboard_file> all = {
#ifdef STATUSHIVE_DASHBOARD_FILES
#include STATUSHIVE_DASHBOARD_FILES
#endif
  };
  return all;
}

}  // namespace statushive::rest
