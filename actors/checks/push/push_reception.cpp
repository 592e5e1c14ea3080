#include "actors/checks/push/push_reception.hpp"

#include <algorithm>
#include <utility>

namespace statushive::checks {

void push_reception::note(timestamp now, bool accepts_pushes) {
  const bool was_open = std::exchange(is_open_, accepts_pushes);
  if (!accepts_pushes) return;
  const auto last_open = std::exchange(last_open_, now);
  if (!last_open) {
    opened_at_ = now;
    return;
  }
  if (now < *last_open) {
    // The clock was set back. Times in its future must not excuse jobs until it gets there again.
    opened_at_ = std::min(opened_at_, now);
    std::erase_if(gaps_, [&](const gap& one) { return one.to > now; });
  }
  if (was_open && now - *last_open <= notice_delay) return;
  if (gaps_.size() == gaps_max) gaps_.erase(gaps_.begin());
  gaps_.push_back({std::min(*last_open, now) - notice_delay, now});
}

}  // namespace statushive::checks
