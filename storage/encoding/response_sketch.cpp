#include "storage/encoding/response_sketch.hpp"

#include <algorithm>
#include <bit>
#include <cassert>
#include <numeric>
#include <utility>

// Times below 64 have a range each. From there on every power of two is cut into 32: a time keeps
// its highest six bits, and its range is those (32 to 63) plus 32 for each bit that was lost.

namespace statushive::storage {
namespace {

constexpr int kept_bits = 6;
constexpr size_t ranges_of_power = size_t{1} << (kept_bits - 1);
constexpr size_t exact_ranges = 2 * ranges_of_power;

static_assert(response_sketch::ranges_max == ranges_of_power * (32 - kept_bits) + exact_ranges);

}  // namespace

size_t response_sketch::range_of(uint32_t response_ms) {
  if (response_ms < exact_ranges) return response_ms;
  const auto lost_bits = static_cast<size_t>(std::bit_width(response_ms) - kept_bits);
  return lost_bits * ranges_of_power + (response_ms >> lost_bits);
}

uint32_t response_sketch::middle_of(size_t range) {
  assert(range < ranges_max);
  if (range < exact_ranges) return static_cast<uint32_t>(range);
  const auto lost_bits = range / ranges_of_power - 1;
  const auto kept = static_cast<uint32_t>(range - lost_bits * ranges_of_power);
  const auto width = uint32_t{1} << lost_bits;
  return kept * width + (width - 1) / 2;
}

response_sketch::response_sketch(size_t first_range, std::vector<uint64_t> counts)
    : first_range_(first_range), counts_(std::move(counts)) {
  assert(first_range + counts_.size() <= ranges_max);
  const auto has_any = [](uint64_t count) { return count != 0; };
  const auto first = std::ranges::find_if(counts_, has_any);
  first_range_ += static_cast<size_t>(first - counts_.begin());
  counts_.erase(counts_.begin(), first);
  while (!counts_.empty() && counts_.back() == 0)
    counts_.pop_back();
  if (counts_.empty()) first_range_ = 0;
}

void response_sketch::cover(size_t first, size_t last) {
  if (counts_.empty()) first_range_ = first;
  if (first < first_range_) {
    counts_.insert(counts_.begin(), first_range_ - first, 0);
    first_range_ = first;
  }
  if (last >= first_range_ + counts_.size()) counts_.resize(last + 1 - first_range_);
}

void response_sketch::add(uint32_t response_ms, uint64_t times) {
  if (times == 0) return;
  const auto range = range_of(response_ms);
  cover(range, range);
  counts_[range - first_range_] += times;
}

void response_sketch::merge(const response_sketch& other) {
  if (other.counts_.empty()) return;
  cover(other.first_range_, other.first_range_ + other.counts_.size() - 1);
  const auto offset = other.first_range_ - first_range_;
  for (size_t i = 0; i < other.counts_.size(); ++i)
    counts_[offset + i] += other.counts_[i];
}

uint64_t response_sketch::count() const {
  return std::accumulate(counts_.begin(), counts_.end(), uint64_t{0});
}

std::optional<uint32_t> response_sketch::percentile(unsigned permille) const {
  assert(permille <= 1000);
  if (counts_.empty()) return {};
  // count * permille / 1000 rounded up, without the product.
  const auto all = count();
  const auto rank = all / 1000 * permille + (all % 1000 * permille + 999) / 1000;
  uint64_t passed = 0;
  size_t i = 0;
  while ((passed += counts_[i]) < rank)
    ++i;
  return middle_of(first_range_ + i);
}

std::optional<response_sketch::usual_percentiles> response_sketch::percentiles() const {
  const auto median = percentile(500);
  if (!median) return {};
  return usual_percentiles{*median, *percentile(950), *percentile(990)};
}

}  // namespace statushive::storage
