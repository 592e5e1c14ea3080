#pragma once

#include <algorithm>
#include <chrono>
#include <string>

#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// The one that a target showed to a check.
struct server_certificate {
  std::string host;
  uuid_bytes fingerprint{};  ///< The beginning of its SHA-1, which only names it.
  timestamp not_before;
  timestamp not_after;
  std::string issuer = {};  ///< As in certificate_facts.
};

/// How many of the warnings at 21, 14 and 7 days it is due by now. Only the last quarter of its
/// life counts: short-lived ones are renewed with a third left, and are in order until then.
[[nodiscard]] inline uint64_t warnings_due(const server_certificate& of, timestamp now) {
  using std::chrono::days;
  const auto left = of.not_after - now;
  if (left <= days(0) || left > (of.not_after - of.not_before) / 4) return 0;
  return static_cast<uint64_t>(std::ranges::count_if(std::array{days(21), days(14), days(7)},
                                                     [&](days mark) { return left <= mark; }));
}

}  // namespace statushive
