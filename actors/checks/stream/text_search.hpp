#pragma once

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>

namespace statushive::checks {

/// Looks for a text in bytes that come in pieces, and keeps no more of them than its length.
class text_search {
 public:
  /// `wanted` outlives the object. An empty one is never found.
  explicit text_search(std::string_view wanted) : wanted_(wanted) {}

  void look_through(std::string_view more) {
    if (wanted_.empty() || is_found_) return;
    tail_ += more.substr(0, wanted_.size());
    is_found_ = is_in(tail_) || is_in(more);
    if (more.size() > wanted_.size()) tail_ = more.substr(more.size() - wanted_.size());
    tail_.erase(0, tail_.size() - std::min(tail_.size(), wanted_.size()));
  }
  [[nodiscard]] bool is_found() const { return is_found_; }

 private:
  [[nodiscard]] bool is_in(std::string_view bytes) const {
    return !bytes.empty() &&
           memmem(bytes.data(), bytes.size(), wanted_.data(), wanted_.size()) != nullptr;
  }

  std::string_view wanted_;
  std::string tail_;
  bool is_found_ = false;
};

}  // namespace statushive::checks
