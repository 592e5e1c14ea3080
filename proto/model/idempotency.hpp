#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "proto/fields/record.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// Makes a creation happen once, however often its caller asks: within idempotency_life of command
/// time the account's same key gives the same resource, if route and body are the same.
struct idempotency {
  std::string key;        ///< 1 to idempotency_key_bytes_max printable ASCII characters.
  std::string route;      ///< `POST /api/monitors`
  std::string body_hash;  ///< 32 bytes, keyed: bodies hold passwords.
  static const record& rows();
  friend bool operator==(const idempotency&, const idempotency&) = default;
};

inline constexpr size_t idempotency_key_bytes_max = 255;
/// Whether the text can be one.
[[nodiscard]] bool is_idempotency_key(std::string_view text);
inline constexpr std::chrono::hours idempotency_life{24};
inline constexpr uint32_t idempotency_keys_per_account_max = 10'000;

/// What an idempotency key was used for.
struct idempotency_record {
  std::string route;
  std::string body_hash;
  std::string resource_id;  ///< 16 raw bytes.
  timestamp expires_at;
  static const record& rows();
  friend bool operator==(const idempotency_record&, const idempotency_record&) = default;
};

}  // namespace statushive
