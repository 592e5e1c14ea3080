#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace statushive::http {

enum class gzip_effort : uint8_t {
  quick,     ///< For one answer.
  thorough,  ///< For what is sent many times.
};

/// RFC 1952. Any thread; each keeps some hundred KiB for it.
[[nodiscard]] std::string gzip(std::string_view plain, gzip_effort effort);
/// REQUIRES: `packed` is gzip of so many bytes.
[[nodiscard]] std::string gunzip(std::string_view packed, size_t plain_bytes);

}  // namespace statushive::http
