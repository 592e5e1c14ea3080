#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace statushive::checks {

/// How short host names are completed before they are looked up.
///
/// c-ares reads the same settings, but its newer versions do not hand them out: ares_save_options()
/// returns only what the caller set (c-ares, src/lib/ares_options.c).
struct name_search {
  std::vector<std::string> domains;  ///< In the order in which to try them, without a final dot.
  int dots_min = 1;                  ///< A name with fewer dots is short.
};

/// What resolv.conf(5) says the search depends on.
struct name_search_sources {
  std::string_view resolv_conf;        ///< The text of the file.
  const char* local_domain = nullptr;  ///< The variable LOCALDOMAIN, if it is set.
  const char* res_options = nullptr;   ///< The variable RES_OPTIONS, if it is set.
  std::string_view host_name;          ///< Its domain is searched if nothing else names one.
};

/// Follows resolv.conf(5): the last `search` or `domain` line counts, the variables override the
/// file, and what cannot be understood is ignored. Pure.
[[nodiscard]] name_search parse_name_search(const name_search_sources& sources);

/// The same for a file, this process's environment and this machine's name. A missing file counts
/// as an empty one. Blocks while it reads the file.
[[nodiscard]] name_search read_name_search(const std::string& resolv_conf_path);

}  // namespace statushive::checks
