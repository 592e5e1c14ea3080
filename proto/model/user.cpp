#include "proto/model/user.hpp"

#include <utility>

#include "proto/vocabulary/text.hpp"

namespace statushive {
const record& second_factor::rows() {
  return record::numbered<"second factor", &second_factor::sealed_secret, &second_factor::last_step,
                          &second_factor::recovery_hashes>();
}
const record& factor_proof::rows() {
  return record::numbered<"factor proof", &factor_proof::step, &factor_proof::recovery_hash>();
}
const record& user::rows() {
  return record::numbered<"user", &user::id, &user::account, &user::email, &user::role,
                          &user::password_hash, &user::created_at, &user::updated_at,
                          &user::revision, &user::second_factor>();
}
const record& profile::rows() {
  return record::numbered<"profile", &profile::user, &profile::plan>();
}
const record& user_patch::rows() {
  return record::numbered<"user patch", &user_patch::email, &user_patch::role,
                          &user_patch::password_hash, &user_patch::plan>();
}
const record& session::rows() {
  return record::numbered<"session", &session::id, &session::user, &session::token_hash,
                          &session::created_at, &session::expires_at>();
}

std::string normalized_email(std::string_view email) {
  return ascii_lower(email);
}

result<void> validate_email(std::string_view email) {
  const auto at = email.find('@');
  const bool plain = !has_control_characters(email) && email.find(' ') == std::string_view::npos;
  if (email.size() < 3 || email.size() > email_characters_max || at == std::string_view::npos ||
      at == 0 || at + 1 == email.size() || email.find('@', at + 1) != std::string_view::npos ||
      !plain || !is_utf8(email)) {
    return invalid_field("email",
                         "must be an address such as you@example.com, 3 to 254 characters");
  }
  return {};
}

result<void> validate_password(std::string_view password, std::string field) {
  if (!is_utf8(password)) return invalid_field(std::move(field), "is not UTF-8");
  const auto length = utf8_characters(password);
  if (length < password_characters_min || length > password_characters_max) {
    return invalid_field(std::move(field), "must have " + std::to_string(password_characters_min) +
                                               " to " + std::to_string(password_characters_max) +
                                               " characters");
  }
  return {};
}

}  // namespace statushive
