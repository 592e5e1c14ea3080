#include "proto/model/checks/check_details.hpp"

#include <cstdlib>

namespace statushive {

const record& check_timings::rows() {
  return record::numbered<"check timings", &check_timings::dns, &check_timings::connect,
                          &check_timings::tls, &check_timings::transfer>();
}

const record& certificate_facts::rows() {
  return record::numbered<"certificate facts", &certificate_facts::expires_at,
                          &certificate_facts::issuer>();
}

void mean_timings::add(const std::optional<check_timings>& one) {
  if (!one) return;
  ++count_;
  for (size_t i = 0; i < sums_.size(); ++i)
    sums_[i] += *one.*timed_parts[i];
}

std::optional<check_timings> mean_timings::value() const {
  if (count_ == 0) return {};
  check_timings mean;
  for (size_t i = 0; i < sums_.size(); ++i)
    mean.*timed_parts[i] = static_cast<uint16_t>(sums_[i] / count_);
  return mean;
}

check_timings steady_timings::of(const check_timings& measured, std::chrono::milliseconds total) {
  const auto slack = std::max<int64_t>(total.count() / 10, 2);
  const auto fits = [&](const std::optional<check_timings>& known) {
    return known && known->sum() <= total.count() &&
           std::abs(known->sum() - measured.sum()) <= slack &&
           std::ranges::all_of(timed_parts, [&](auto part) {
             return std::abs(*known.*part - measured.*part) <= slack;
           });
  };
  if (!fits(recent_[0])) recent_ = {fits(recent_[1]) ? recent_[1] : measured, recent_[0]};
  return *recent_[0];
}

}  // namespace statushive
