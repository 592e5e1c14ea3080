#pragma once

#include <string>
#include <string_view>

#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {
class cluster_key;
}  // namespace statushive::cluster

namespace statushive {

/// What a refresh token's text holds: the session that it continues, and 256 bits that nobody can
/// guess, of which only the SHA-256 is stored.
struct refresh_token {
  session_id session;
  std::string secret;  ///< 32 bytes.

  [[nodiscard]] static refresh_token make(const session_id& session, random_source& random);
  /// The one that this token is exchanged for. Always the same, so that a client which lost the
  /// answer, or two that share a login, get it again (as in GoTrue, internal/tokens/service.go).
  [[nodiscard]] refresh_token successor(const cluster::cluster_key& key) const;
  /// Errors: invalid_argument `invalid_grant`.
  [[nodiscard]] static result<refresh_token> parse(std::string_view text);
  /// 64 characters that are opaque to whoever holds them.
  [[nodiscard]] std::string str() const;
  /// 32 bytes.
  [[nodiscard]] std::string hash() const;
};

/// invalid_argument `invalid_grant`: about a refresh token that is not, or no longer, good for
/// anything.
[[nodiscard]] error invalid_refresh_token();

}  // namespace statushive
