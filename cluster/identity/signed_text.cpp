#include "cluster/identity/signed_text.hpp"

#include "cluster/identity/base64url.hpp"
#include "cluster/identity/secret_comparison.hpp"

namespace statushive::cluster {
namespace {

constexpr size_t signature_bytes = 16;

std::string with_signature(const cluster_key& key, std::string_view purpose,
                           std::string_view bytes) {
  return std::string(bytes) + key.keyed_hash(purpose, bytes).substr(0, signature_bytes);
}

}  // namespace

std::string signed_text(const cluster_key& key, std::string_view purpose, std::string_view bytes) {
  return to_base64url(with_signature(key, purpose, bytes));
}

std::optional<std::string> verified_text(const cluster_key& key, std::string_view purpose,
                                         std::string_view token) {
  const auto whole = from_base64url(token);
  if (!whole || whole->size() <= signature_bytes) return {};
  auto bytes = whole->substr(0, whole->size() - signature_bytes);
  if (!is_same_secret(*whole, with_signature(key, purpose, bytes))) return {};
  return bytes;
}

}  // namespace statushive::cluster
