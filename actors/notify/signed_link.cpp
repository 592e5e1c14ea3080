#include "actors/notify/signed_link.hpp"

#include <array>

#include "cluster/identity/base64url.hpp"
#include "cluster/identity/secret_comparison.hpp"

namespace statushive::notify {
namespace {

constexpr size_t signature_bytes = 16;

/// They stand in people's mailboxes: never rename.
std::string folder_of(link_purpose purpose) {
  return std::array{"/alert/", "/confirm/", "/unsubscribe/"}.at(static_cast<size_t>(purpose));
}

std::string signed_ids(link_purpose purpose, std::string_view ids,
                       const cluster::cluster_key& key) {
  return std::string(ids) +
         key.keyed_hash("statushive link " + folder_of(purpose), ids).substr(0, signature_bytes);
}

}  // namespace

std::string link_path(link_purpose purpose, std::string_view ids, const cluster::cluster_key& key) {
  return folder_of(purpose) + to_base64url(signed_ids(purpose, ids, key));
}

std::optional<std::string> ids_in(link_purpose purpose, std::string_view token,
                                  const cluster::cluster_key& key) {
  const auto bytes = from_base64url(token);
  if (!bytes || bytes->size() <= signature_bytes) return {};
  auto ids = bytes->substr(0, bytes->size() - signature_bytes);
  if (!is_same_secret(*bytes, signed_ids(purpose, ids, key))) return {};
  return ids;
}

}  // namespace statushive::notify
