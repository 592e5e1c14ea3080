#pragma once

#include <string>

#include "proto/model/user.hpp"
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
  /// The administrator as of the latest look, while the file has their password.
  [[nodiscard]] std::optional<user> owner() const { return is_gone_ ? std::nullopt : owner_; }

 private:
  const std::string path_;
  const std::string email_;
  std::optional<user> owner_;
  bool is_gone_ = false;
};

}  // namespace statushive::rest
