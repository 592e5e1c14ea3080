#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "actors/gateway/reply.hpp"
#include "proto/model/account.hpp"
#include "proto/model/user.hpp"

namespace statushive {

/// What a login or a refresh gives.
struct token_grant {
  std::string access_token;  ///< JWT, HS256.
  std::chrono::seconds expires_in{};
  timestamp expires_at;
  std::string refresh_token;  ///< Works until the one that it is exchanged for was used.
  profile owner;
};

/// What somebody logs in with.
struct password_credentials {
  std::string email;
  std::string password;
  std::string otp = {};  ///< Of their second factor.
};

/// A secret for an app that makes codes.
struct factor_offer {
  std::string secret;
  std::string url;
};

struct factor_change {
  std::string current_password;
  std::string secret;  ///< Empty: no second factor from now on.
  std::string otp;     ///< Proves that the app has the secret.
};

/// Logins and tokens, for the edge. Thread-safe.
class session_gateway {
 public:
  static constexpr std::chrono::seconds access_token_life{3600};
  static constexpr std::chrono::hours refresh_token_life{30 * 24};

  virtual ~session_gateway() = default;

  /// Errors: invalid_argument `invalid_grant` for a wrong e-mail or password, which take the same
  /// time and read `Invalid login credentials`, as clients expect; resource_exhausted
  /// `too_many_attempts` with the time to wait after about ten failed ones for one e-mail address
  /// in 15 minutes, on this node; unavailable `queue_full` when too many passwords wait to be
  /// checked; invalid_argument `otp_required`, and `invalid_grant` for a wrong one, which counts as
  /// a wrong password.
  virtual void log_in(const password_credentials& given, const std::string& source_address,
                      reply<token_grant> answer) = 0;
  /// Errors: permission_denied `scope_missing` unless the caller is_local.
  virtual void log_in_locally(const caller& who, reply<token_grant> answer) = 0;
  /// Errors: invalid_argument `invalid_grant` for a token that is unknown, used or expired.
  virtual void refresh(const std::string& refresh_token, const std::string& source_address,
                       reply<token_grant> answer) = 0;
  /// Another access token for a refresh token that stays as it is: a browser's tabs share it. Needs
  /// no leader. Errors: as refresh.
  [[nodiscard]] virtual result<token_grant> resume(std::string_view refresh_token) const = 0;
  /// See holder_of_code.
  [[nodiscard]] virtual result<caller> invited(std::string_view sign_in_code) const = 0;
  /// Who an access token or an API key speaks for: checks the signature or hash, the expiry, and
  /// that user, session or key still exist. Does not block; runs on the caller's thread. Errors:
  /// unauthenticated `invalid_token`.
  [[nodiscard]] virtual result<caller> identify(std::string_view token) const = 0;
  /// The first parts of the access tokens that the cluster has signed lately, which name the key.
  /// They tell its tokens from those of others, and are no secret. Does not block. Errors:
  /// corruption, unavailable.
  [[nodiscard]] virtual result<std::vector<std::string>> token_keys() const = 0;
  enum class logout_scope : uint8_t { this_session, other_sessions, all_sessions };
  /// Ends refresh families, and with them the access tokens that came from them. Errors:
  /// invalid_argument `no_session` for an API key.
  virtual void log_out(const caller& who, logout_scope which, reply<void> answer) = 0;
  /// Ends the user's other sessions. Errors: invalid_argument `wrong_password` at
  /// `current_password`, which counts as a failed attempt, and at `new_password`;
  /// resource_exhausted `too_many_attempts`; unavailable `queue_full`.
  virtual void change_password(const caller& who, const std::string& current_password,
                               const std::string& new_password, reply<void> answer) = 0;
  /// Another one each time; nothing is stored.
  [[nodiscard]] virtual result<factor_offer> offer_factor(const caller& who) const = 0;
  /// Answers the recovery codes. Ends the user's other sessions. Errors: as change_password, and
  /// invalid_argument at `otp`.
  virtual void set_factor(const caller& who, const factor_change& wanted,
                          reply<std::vector<std::string>> answer) = 0;
  virtual void show_self(const caller& who, reply<profile> answer) = 0;
};

}  // namespace statushive
