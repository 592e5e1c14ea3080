#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/fields/record.hpp"
#include "proto/model/plan.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// What a user may do: read the account's resources, change them, or operate the cluster. Stored;
/// never renumber.
enum class role : uint8_t { viewer = 1, editor = 2, admin = 3 };
template <>
inline constexpr auto names_of_enum<role> =
    names_table<role>({{role::viewer, "viewer"}, {role::editor, "editor"}, {role::admin, "admin"}});

/// What a login with a password needs besides: a code of RFC 6238, or a recovery code. Each is good
/// once.
struct second_factor {
  std::string sealed_secret;
  uint64_t last_step = 0;                    ///< Of the latest code that was taken.
  std::vector<std::string> recovery_hashes;  ///< SHA-256 of those that are left.

  static const record& rows();
  friend bool operator==(const second_factor&, const second_factor&) = default;
};

/// What a login uses up of a second factor: one of the two.
struct factor_proof {
  uint64_t step = 0;
  std::string recovery_hash;

  static const record& rows();
  friend bool operator==(const factor_proof&, const factor_proof&) = default;
};

/// Somebody who logs in. Belongs to one account; e-mail addresses are unique in the cluster.
struct user {
  user_id id;
  account_id account;
  std::string email;  ///< Lower case.
  statushive::role role = role::viewer;
  std::string password_hash;  ///< Argon2id in its modular form; never shown.
  timestamp created_at;
  timestamp updated_at;
  uint64_t revision = 0;  ///< Log index of the last change.
  std::optional<statushive::second_factor> second_factor = {};  ///< Shown without its content.

  static const record& rows();
  friend bool operator==(const user&, const user&) = default;
};

/// A user as the API shows it: with the plan of the account, and without the password's hash where
/// it leaves the replicated state.
struct profile {
  statushive::user user;
  statushive::plan plan = plan::free;

  static const record& rows();
  friend bool operator==(const profile&, const profile&) = default;
};

/// A change to some fields of a user; absent ones stay as they are. The plan is the account's.
struct user_patch {
  std::optional<std::string> email;  ///< In normalised form.
  std::optional<statushive::role> role;
  std::optional<std::string> password_hash;
  std::optional<statushive::plan> plan;

  static const record& rows();
  friend bool operator==(const user_patch&, const user_patch&) = default;
};

inline constexpr size_t users_per_account_max = 1000;

/// The form under which e-mail addresses are stored and looked up: ASCII letters in lower case.
[[nodiscard]] std::string normalized_email(std::string_view email);
/// Longest e-mail address (RFC 5321, 4.5.3.1.3).
inline constexpr size_t email_characters_max = 254;
/// 3 to email_characters_max characters with one '@' that is neither first nor last, no spaces or
/// control characters.
[[nodiscard]] result<void> validate_email(std::string_view email);

inline constexpr size_t password_characters_min = 8;
inline constexpr size_t password_characters_max = 256;
inline constexpr size_t password_bytes_max = 4 * password_characters_max;  // In UTF-8.
/// Errors: invalid_argument at `field`.
[[nodiscard]] result<void> validate_password(std::string_view password,
                                             std::string field = "password");

/// One login and the refresh tokens that descend from it (a family): each token works once, and the
/// use of an old one ends the family (RFC 9700, 4.14). Only the SHA-256 of the one valid token is
/// kept.
struct session {
  session_id id;
  user_id user;
  std::string token_hash;  ///< 32 bytes.
  timestamp created_at;
  timestamp expires_at;  ///< Moves on with each refresh.

  static const record& rows();
  friend bool operator==(const session&, const session&) = default;
};

}  // namespace statushive
