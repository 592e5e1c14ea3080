#include "actors/notify/signed_link.hpp"

#include <array>

#include "cluster/identity/signed_text.hpp"

namespace statushive::notify {
namespace {

/// They stand in people's mailboxes: never rename.
std::string folder_of(link_purpose purpose) {
  return std::array{"/alert/", "/confirm/", "/unsubscribe/"}.at(static_cast<size_t>(purpose));
}

std::string signed_for(link_purpose purpose) {
  return "statushive link " + folder_of(purpose);
}

}  // namespace

std::string link_path(link_purpose purpose, std::string_view ids, const cluster::cluster_key& key) {
  return folder_of(purpose) + signed_text(key, signed_for(purpose), ids);
}

std::optional<std::string> ids_in(link_purpose purpose, std::string_view token,
                                  const cluster::cluster_key& key) {
  return verified_text(key, signed_for(purpose), token);
}

}  // namespace statushive::notify
