#pragma once

#include <string>

#include "storage/store/tables.hpp"

namespace statushive::rest {

/// The file with the generated password of the first administrator, which goes as soon as it is
/// wrong: whoever changed the password on any node would be misled by it. Used by one thread.
class kept_password {
 public:
  /// `email` is the administrator's, as configured.
  kept_password(std::string path, std::string_view email);

  /// Blocks for a password's hash after a change of the administrator's, and once at the start.
  void look(const storage::table_reader& rows);

 private:
  const std::string path_;
  const std::string email_;
  std::string seen_hash_;
  bool is_gone_ = false;
};

}  // namespace statushive::rest
