#pragma once

#include <string>
#include <unordered_set>

namespace statushive::checks {

/// Those whose answers were nothing for the direct path, so that they are not asked twice each
/// time. Of one thread.
class odd_urls {
 public:
  /// Beyond, all are forgotten.
  static constexpr size_t urls_max = 100'000;

  void add(const std::string& url) {
    if (hashes_.size() == urls_max) hashes_.clear();
    hashes_.insert(std::hash<std::string>()(url));
  }
  [[nodiscard]] bool has(const std::string& url) const {
    return hashes_.contains(std::hash<std::string>()(url));
  }

 private:
  std::unordered_set<size_t> hashes_;
};

}  // namespace statushive::checks
