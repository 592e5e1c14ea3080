#pragma once

#include <string>
#include <string_view>

#include "cluster/certificates/openssl_objects.hpp"
#include "cluster/identity/cluster_key.hpp"

namespace statushive::rest {

/// The key of the cluster's ACME account, on P-256. It follows from the cluster's key, so each node
/// can answer the challenge of another one's order. Immutable.
class acme_key {
 public:
  explicit acme_key(const cluster::cluster_key& of);

  /// The public key as a JWK, in the form of RFC 7638.
  [[nodiscard]] const std::string& jwk() const { return jwk_; }
  /// RFC 8555, 8.1.
  [[nodiscard]] std::string authorization_for(std::string_view token) const;
  /// ES256 (RFC 7518, 3.4), in base64url.
  [[nodiscard]] std::string signature_of(std::string_view text) const;

 private:
  cluster::owned<EVP_PKEY> key_;
  std::string jwk_;
};

}  // namespace statushive::rest
