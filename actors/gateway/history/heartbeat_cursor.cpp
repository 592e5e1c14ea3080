#include "actors/gateway/history/heartbeat_cursor.hpp"

#include <cstdint>

#include "cluster/identity/base64url.hpp"

namespace statushive {
namespace {

constexpr char cursor_version = 1;
constexpr size_t bytes_of_slot = 8;

}  // namespace

std::string cursor_after(timestamp last_slot) {
  std::string bytes(1, cursor_version);
  const auto ms = static_cast<uint64_t>(to_ms(last_slot));
  for (size_t i = bytes_of_slot; i-- > 0;)
    bytes += static_cast<char>(ms >> (8 * i));
  return to_base64url(bytes);
}

std::optional<timestamp> parse_cursor(std::string_view text) {
  const auto bytes = from_base64url(text);
  if (!bytes || bytes->size() != 1 + bytes_of_slot || bytes->front() != cursor_version) return {};
  uint64_t ms = 0;
  for (const char byte : bytes->substr(1))
    ms = ms << 8 | static_cast<unsigned char>(byte);
  return from_ms(static_cast<int64_t>(ms));
}

}  // namespace statushive
