#pragma once

#include <optional>
#include <string>

#include "actors/gateway/provider_gateway.hpp"
#include "cluster/fetch/http_client.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/fields/json_value.hpp"
#include "proto/model/provider_options.hpp"

namespace statushive {

/// Who the provider says that somebody is.
struct provider_identity {
  std::string email;                     ///< Normalised.
  std::optional<statushive::role> role;  ///< The highest that their claims allow.
};

/// The relying party of OpenID Connect Core 1.0's code flow, with PKCE (RFC 7636). State, nonce and
/// verifier follow from a visit's seed. Blocks for the provider; used by one thread. Errors:
/// unavailable `provider_failed`.
class oidc_client {
 public:
  /// All outlive the object.
  oidc_client(const provider_options& options, fetch::http_client& http,
              const cluster::cluster_key& key, const clock& time)
      : options_(options), http_(http), key_(key), time_(time) {}

  [[nodiscard]] result<std::string> authorization_url(const provider_visit& visit);
  /// Further errors: permission_denied `not_admitted` without a usable address.
  [[nodiscard]] result<provider_identity> redeem(const provider_visit& visit,
                                                 const provider_return& brought);

 private:
  [[nodiscard]] result<json_value> ask(const fetch::http_request& request);
  [[nodiscard]] result<void> discover();
  [[nodiscard]] result<json_value> tokens_for(const provider_visit& visit, const std::string& code);
  [[nodiscard]] result<json_value> claims_in(const std::string& id_token,
                                             const provider_visit& visit) const;
  [[nodiscard]] std::string derived(std::string_view what, const provider_visit& visit) const;

  const provider_options& options_;
  fetch::http_client& http_;
  const cluster::cluster_key& key_;
  const clock& time_;
  json_value metadata_;
  steady_time metadata_good_until_;
};

}  // namespace statushive
