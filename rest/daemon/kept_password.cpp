#include "rest/daemon/kept_password.hpp"

#include <filesystem>
#include <fstream>

#include <spdlog/spdlog.h>

#include "actors/gateway/identity/password_hasher.hpp"
#include "storage/store/accounts/user_rows.hpp"

namespace statushive::rest {

kept_password::kept_password(std::string path, std::string_view email)
    : path_(std::move(path)), email_(normalized_email(email)) {}

void kept_password::look(const storage::table_reader& rows) {
  if (is_gone_) return;
  const auto owner = owner_ ? find_user(rows, owner_->id) : find_user_by_email(rows, email_);
  if (!owner || !*owner || (owner_ && (*owner)->password_hash == owner_->password_hash)) return;
  std::string password;
  std::ifstream file(path_);
  is_gone_ = !std::getline(file, password);
  if (is_gone_) return;
  const auto is_right = is_password((*owner)->password_hash, password);
  if (!is_right) return;
  owner_ = *owner;
  if (*is_right) return;
  std::error_code failure;
  is_gone_ = std::filesystem::remove(path_, failure);
  if (is_gone_) spdlog::info("{} is removed: the password in it was changed", path_);
}

}  // namespace statushive::rest
