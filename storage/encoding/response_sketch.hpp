#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace statushive::storage {

/// Response times counted in ranges that grow with them, to tell percentiles of many days without
/// their heartbeats: HdrHistogram's ranges with 32 to each power of two, all in whole numbers so
/// that every replica counts alike. Up to 63 ms the counts are exact; beyond, an answered
/// percentile differs from the true one by at most 1/64 of it. A value; not thread-safe.
class response_sketch {
 public:
  /// Of the smallest and the largest time, and so of all: the number of ranges.
  static constexpr size_t ranges_max = 896;
  /// Which range a time falls in. A day roll-up's row counts on the numbers; never renumber.
  [[nodiscard]] static size_t range_of(uint32_t response_ms);
  /// The middle of the range, rounded down: what is answered for all times in it.
  /// REQUIRES: range < ranges_max
  [[nodiscard]] static uint32_t middle_of(size_t range);

  response_sketch() = default;
  /// From the counts of neighbouring ranges. REQUIRES: all ranges are below ranges_max
  response_sketch(size_t first_range, std::vector<uint64_t> counts);

  void add(uint32_t response_ms, uint64_t times = 1);
  void merge(const response_sketch& other);

  [[nodiscard]] uint64_t count() const;
  /// The nearest-rank percentile in ms: 500 is the median. The middle of the range that holds it,
  /// which may lie a little outside of what was added: whoever knows the smallest and the largest
  /// clamps. Nothing when nothing was added. REQUIRES: permille <= 1000
  [[nodiscard]] std::optional<uint32_t> percentile(unsigned permille) const;
  /// 50, 95 and 99 %.
  using usual_percentiles = std::array<uint32_t, 3>;
  [[nodiscard]] std::optional<usual_percentiles> percentiles() const;

  /// Of the ranges from `first_range` on, up to the last that has one.
  [[nodiscard]] const std::vector<uint64_t>& counts() const { return counts_; }
  [[nodiscard]] size_t first_range() const { return first_range_; }

  friend bool operator==(const response_sketch&, const response_sketch&) = default;

 private:
  /// Makes room for counts of ranges from `first` to `last`.
  void cover(size_t first, size_t last);

  // From the first range that has a count, to the last: neither is ever 0, so that equal sketches
  // are equal member by member. 0 and empty when nothing was added.
  size_t first_range_ = 0;
  std::vector<uint64_t> counts_;
};

}  // namespace statushive::storage
