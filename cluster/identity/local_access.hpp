#pragma once

#include <string>

#include "cluster/identity/data_directory.hpp"

namespace statushive::cluster {

/// How whoever may read a running node's data directory, and so owns the cluster anyway, talks to
/// that node as its first administrator. Made anew at each start.
struct local_access {
  static constexpr const char* file = "local.json";
  static constexpr std::string_view token_prefix = "local_";

  std::string server;  ///< `http://HOST:PORT`
  std::string token;

  /// Errors: failed_precondition `data_dir_unwritable`.
  [[nodiscard]] result<void> write(const data_directory& into) const;
  /// Errors: permission_denied or unavailable `no_local_node`, with a hint.
  [[nodiscard]] static result<local_access> read(const std::string& data_dir);
};

}  // namespace statushive::cluster
