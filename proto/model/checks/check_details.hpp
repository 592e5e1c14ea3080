#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <string>

#include "proto/fields/record.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// How many milliseconds the parts of a check took, over all of its hops. What is left of its
/// response time was the wait for the first byte.
struct check_timings {
  uint16_t dns = 0;
  uint16_t connect = 0;
  uint16_t tls = 0;
  uint16_t transfer = 0;  ///< From the first byte to the end.

  [[nodiscard]] int64_t sum() const { return dns + connect + tls + transfer; }
  [[nodiscard]] int64_t first_byte(std::chrono::milliseconds total) const {
    return std::max<int64_t>(total.count() - sum(), 0);
  }

  static const record& rows();
  friend bool operator==(const check_timings&, const check_timings&) = default;
};

inline constexpr std::array timed_parts = {&check_timings::dns, &check_timings::connect,
                                           &check_timings::tls, &check_timings::transfer};

class mean_timings {
 public:
  void add(const std::optional<check_timings>& one);
  /// Nothing without any.
  [[nodiscard]] std::optional<check_timings> value() const;

 private:
  std::array<uint64_t, timed_parts.size()> sums_{};
  uint64_t count_ = 0;
};

/// Takes the noise out of one monitor's timings, which would double the size of its history.
class steady_timings {
 public:
  /// One of the last two answers, if each of its parts is within a tenth of `total`, or 2 ms, of
  /// what was measured. Else that itself.
  [[nodiscard]] check_timings of(const check_timings& measured, std::chrono::milliseconds total);

 private:
  std::array<std::optional<check_timings>, 2> recent_;  ///< The latest first.
};

inline constexpr size_t issuer_bytes_max = 64;

/// What heartbeats keep of a server's certificate.
struct certificate_facts {
  timestamp expires_at;  ///< Whole seconds.
  std::string issuer;    ///< Its organisation, else its common name; at most issuer_bytes_max.

  static const record& rows();
  friend bool operator==(const certificate_facts&, const certificate_facts&) = default;
};

}  // namespace statushive
