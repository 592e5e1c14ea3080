#pragma once

#include <optional>
#include <string>

#include "cluster/identity/signed_text.hpp"
#include "proto/fields/record.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// A record that somebody may show to any node for a while.
template <class Content>
struct ticket {
  Content content;
  timestamp expires_at;

  static const record& rows() {
    return record::numbered<"ticket", &ticket::content, &ticket::expires_at>();
  }
  friend bool operator==(const ticket&, const ticket&) = default;

  [[nodiscard]] std::string str(const cluster::cluster_key& key, std::string_view purpose) const {
    return signed_text(key, purpose, encode(*this));
  }

  /// Nothing for a text that is none for the purpose, or has expired.
  [[nodiscard]] static std::optional<Content> read(std::string_view text,
                                                   const cluster::cluster_key& key,
                                                   std::string_view purpose, timestamp now) {
    const auto bytes = verified_text(key, purpose, text);
    if (!bytes) return {};
    auto shown = decode<ticket>(*bytes);
    if (!shown || shown->expires_at <= now) return {};
    return std::move(shown->content);
  }
};

}  // namespace statushive
