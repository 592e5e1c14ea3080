#include "cluster/link/rival_watch.hpp"

#include <algorithm>

namespace statushive::cluster {

bool is_same_process(const greeting& one, const greeting& other) {
  return one.incarnation == other.incarnation && one.process == other.process;
}

rival_watch::verdict rival_watch::judge(const greeting& who, const std::string& remote,
                                        steady_time heard, steady_time now,
                                        const link_timing& timing) {
  auto found = std::ranges::find_if(
      rivals_, [&](const rival& one) { return is_same_process(one.who, who); });
  if (found == rivals_.end()) {
    if (rivals_.size() >= rivals_max)
      rivals_.erase(std::ranges::min_element(rivals_, {}, &rival::last_call));
    found = rivals_.insert(rivals_.end(), rival{who, remote, now, now});
  }
  found->last_call = now;
  // The last bytes of a process that has just died may arrive after its successor's first call.
  const bool are_both_alive = heard >= found->first_call + 2 * timing.ping;
  found->is_duplicate = found->is_duplicate || who.is_duplicate || are_both_alive;
  if (found->is_duplicate) return verdict::duplicate;
  const bool is_silent = now - std::max(heard, found->first_call) >= timing.silence / 2;
  return is_silent ? verdict::successor : verdict::undecided;
}

bool rival_watch::is_waiting(const greeting& who) const {
  return std::ranges::any_of(rivals_, [&](const rival& one) {
    return !one.is_duplicate && is_same_process(one.who, who);
  });
}

void rival_watch::forget(const greeting& who) {
  std::erase_if(rivals_, [&](const rival& one) { return is_same_process(one.who, who); });
}

void rival_watch::forget_absent(steady_time now) {
  std::erase_if(rivals_, [&](const rival& one) { return now - one.last_call >= memory; });
}

std::string rival_watch::duplicate_at() const {
  const auto found = std::ranges::find_if(rivals_, &rival::is_duplicate);
  if (found == rivals_.end()) return {};
  const auto& address = found->who.address;
  if (address.empty()) return found->remote;
  // The copy of a machine often has the original's --cluster.
  if (address.starts_with(found->remote + ':')) return address;
  return address + " (calling from " + found->remote + ')';
}

}  // namespace statushive::cluster
