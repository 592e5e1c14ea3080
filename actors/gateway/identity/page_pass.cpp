#include "actors/gateway/identity/page_pass.hpp"

#include <charconv>

#include "cluster/identity/base64url.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "cluster/identity/secret_comparison.hpp"

namespace statushive {
namespace {

std::string signature_of(const cluster::cluster_key& key, const status_page_id& page,
                         std::string_view password_hash, std::string_view expiry) {
  // Id and expiry have no dot, so no two lists of parts make the same text.
  auto text = page.str().append(1, '.').append(expiry).append(1, '.').append(password_hash);
  return to_base64url(key.keyed_hash("status page pass", text));
}

}  // namespace

std::string make_page_pass(const cluster::cluster_key& key, const status_page_id& page,
                           std::string_view password_hash, timestamp expires_at) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(expires_at.time_since_epoch());
  const auto expiry = std::to_string(seconds.count());
  return expiry + '.' + signature_of(key, page, password_hash, expiry);
}

bool is_page_pass(std::string_view text, const cluster::cluster_key& key,
                  const status_page_id& page, std::string_view password_hash, timestamp now) {
  const auto dot = text.find('.');
  if (dot == std::string_view::npos) return false;
  const auto expiry = text.substr(0, dot);
  int64_t seconds = 0;
  const auto [end, status] = std::from_chars(expiry.data(), expiry.data() + dot, seconds);
  if (status != std::errc() || end != expiry.data() + dot) return false;
  if (!is_same_secret(text.substr(dot + 1), signature_of(key, page, password_hash, expiry))) {
    return false;
  }
  // Compared in seconds: a time that nobody signed does not get here, but large ones overflow.
  return std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count() < seconds;
}

}  // namespace statushive
