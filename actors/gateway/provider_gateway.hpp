#pragma once

#include <string>

#include "actors/gateway/session_gateway.hpp"

namespace statushive {

/// One sign-in through the identity provider. No node keeps anything of it, so any may end it.
struct provider_visit {
  std::string callback;  ///< Where the provider sends the browser back to.
  std::string seed;      ///< Random, and known only to that browser.
};

/// What the browser brings back.
struct provider_return {
  std::string code;
  std::string state;
};

/// Sign-in by OpenID Connect. Errors of both calls: unavailable `provider_failed`, `queue_full`.
/// Thread-safe.
class provider_gateway {
 public:
  virtual ~provider_gateway() = default;

  /// What people know the provider as: its host.
  [[nodiscard]] virtual std::string name() const = 0;
  [[nodiscard]] virtual std::string make_seed() const = 0;
  /// Answers where to send the browser.
  virtual void begin(const provider_visit& visit, reply<std::string> answer) = 0;
  /// Makes the user, or gives them another role, where the provider's claims say so. Further
  /// errors: permission_denied `not_admitted`; those of a change of users.
  virtual void finish(const provider_visit& visit, const provider_return& brought,
                      const std::string& source_address, reply<token_grant> answer) = 0;
};

}  // namespace statushive
