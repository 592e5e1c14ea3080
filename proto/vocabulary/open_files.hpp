#pragma once

#include <cstddef>

namespace statushive {

/// How many files and sockets the system lets this process have open. All parts of a node live on
/// them: HTTP has half, checks have a quarter, and the rest is for the databases, other nodes and
/// threads, which must never lack one.
[[nodiscard]] size_t open_files_max();

}  // namespace statushive
