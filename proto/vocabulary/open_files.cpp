#include "proto/vocabulary/open_files.hpp"

#include <cstdint>

#include <sys/resource.h>

namespace statushive {

size_t open_files_max() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) return SIZE_MAX;
  return limit.rlim_cur;
}

}  // namespace statushive
