#include "actors/roles/sight.hpp"

#include <algorithm>
#include <utility>

#include "proto/model/checks/check_types.hpp"

namespace statushive::actors {
namespace {

using enum failure_reason;

/// Longer than that nobody waits for a word about a failure.
constexpr std::chrono::seconds patience_max{10};
constexpr std::chrono::milliseconds landmark_pause{10};

bool is_lookup_failure(failure_reason reason) {
  return reason >= dns_nxdomain && reason <= dns_failed;
}

bool is_public(const ip_address& address) {
  return !address_policy().refusal(address);
}

std::string host_of(const checks::check_request& request) {
  const auto target = target_of(request.type, request.url);
  return target ? target->host : std::string();
}

/// A monitor that has not asked again by then is paused, changed, deleted or on another node.
steady_time next_check_by(const checks::check_request& request, steady_time now) {
  return now + request.interval + 3 * request.timeout + patience_max;
}

}  // namespace

testimony testimony_of(std::string_view ours, std::string_view theirs, failure_reason reason) {
  const bool is_shared =
      ours.empty() || theirs.empty() ? sight::is_ours_by_default(reason) : ours == theirs;
  return is_shared ? testimony::shared : testimony::independent;
}

std::optional<sense> sight::sense_of(failure_reason reason,
                                     const std::optional<ip_address>& address) {
  if (is_lookup_failure(reason)) return sense::names;
  if (address) return is_public(*address) ? sense::internet : sense::private_networks;
  if (reason == network_unreachable) return sense::names;
  return {};
}

bool sight::is_ours_by_default(failure_reason reason) {
  return reason == network_unreachable ||
         (is_lookup_failure(reason) && reason != dns_nxdomain && reason != dns_nodata);
}

std::deque<sight::landmark>::iterator sight::find(const checks::check_request& request) {
  return std::ranges::find_if(landmarks_,
                              [&](const landmark& one) { return one.request.url == request.url; });
}

void sight::refer_to(const std::vector<std::string>& urls) {
  for (const auto& url : urls) {
    checks::check_request request;
    request.type = type_of_url(url);
    request.url = url;
    request.looks_up_anew = true;
    const auto literal = target_of(request.type, url).value().literal;
    references_.at(static_cast<size_t>(sense_of(none, literal).value_or(sense::internet)))
        .push_back(request);
    if (!literal) references_.at(static_cast<size_t>(sense::names)).push_back(request);
  }
}

void sight::note(const checks::check_request& request, const checks::check_outcome& found,
                 steady_time now) {
  if (found.result == check_result::up && found.address) {
    // A busy node would replace all of them many times a second.
    if (landmarks_.size() == landmarks_max && now - noted_at_ < landmark_pause) return;
    noted_at_ = now;
    remember(request, found.address, found.is_looked_up, now);
  } else if (const auto known = find(request); known != landmarks_.end()) {
    known->watched_until = next_check_by(request, now);
  }
}

void sight::remember(const checks::check_request& request, const std::optional<ip_address>& address,
                     bool is_looked_up, steady_time now) {
  if (const auto known = find(request); known != landmarks_.end()) {
    known->address = address;
    known->watched_until = next_check_by(request, now);
    std::rotate(landmarks_.begin(), known, known + 1);
    return;
  }
  if (landmarks_.size() >= landmarks_max) landmarks_.pop_back();
  auto& fresh = landmarks_.emplace_front(
      landmark{request, address, is_looked_up, next_check_by(request, now)});
  fresh.request.timeout = std::min<std::chrono::milliseconds>(request.timeout, patience_max);
  fresh.request.looks_up_anew = true;
}

void sight::forget(const checks::check_request& failed) {
  if (const auto known = find(failed); known != landmarks_.end()) landmarks_.erase(known);
}

std::vector<checks::check_request> sight::look(sense with, const failed_check& because,
                                               testimony of_others, steady_time now) {
  if (is_blind(with)) return {};
  auto chosen = choose(with, &because, now);
  // Others reach it, so it is as good a landmark as any.
  const bool is_reached = of_others == testimony::contradicted;
  if (is_reached) remember(because.request, because.address, true, now);
  const bool is_ours =
      is_reached || (of_others == testimony::none && is_ours_by_default(because.reason) &&
                     find(because.request) != landmarks_.end());
  auto& used = eye_of(with);
  if (chosen.empty() && is_ours) used.blinded_by = because.reason;
  used.has_compared = false;
  used.open = chosen.size();
  return chosen;
}

std::vector<checks::check_request> sight::look_again(sense with, steady_time now) {
  auto chosen = choose(with, nullptr, now);
  if (chosen.empty()) chosen = choose(with, nullptr, now - unwatched_max);
  if (chosen.empty()) eye_of(with) = {};
  eye_of(with).open = chosen.size();
  return chosen;
}

/// Those of one machine count once. The chosen ones go to the end, so that the next look takes
/// others.
std::vector<checks::check_request> sight::choose(sense with, const failed_check* because,
                                                 steady_time watched_at) {
  const auto own_host = because != nullptr ? host_of(because->request) : std::string();
  auto named = references_.at(static_cast<size_t>(with));
  std::erase_if(named, [&](const auto& one) { return host_of(one) == own_host; });
  if (!named.empty()) return named;
  std::vector<landmark> chosen;
  for (auto one = landmarks_.begin();
       one != landmarks_.end() && chosen.size() < landmarks_of_look;) {
    const auto is_same = [&](const std::string& host, const std::optional<ip_address>& address) {
      return host_of(one->request) == host || (with != sense::names && one->address == address);
    };
    const bool is_fit =
        with == sense::names ? one->is_looked_up : sense_of(none, one->address) == with;
    if (!is_fit || one->watched_until < watched_at ||
        (because != nullptr && is_same(own_host, because->address)) ||
        std::ranges::any_of(
            chosen,
            [&](const auto& other) { return is_same(host_of(other.request), other.address); })) {
      ++one;
      continue;
    }
    chosen.push_back(std::move(*one));
    one = landmarks_.erase(one);
  }
  std::vector<checks::check_request> requests;
  for (auto& one : chosen) {
    requests.push_back(one.request);
    landmarks_.push_back(std::move(one));
  }
  return requests;
}

bool sight::learn(sense with, const checks::check_outcome& found) {
  auto& used = eye_of(with);
  if (used.open == 0) return false;
  --used.open;
  const bool is_reached =
      with == sense::names ? found.address.has_value()
                           : found.result == check_result::up || found.status_code.has_value() ||
                                 (found.reason >= keyword_missing && found.reason <= login_refused);
  if (is_reached) {
    ++used.seen;
  } else if (found.result == check_result::down || found.reason == network_unreachable) {
    ++used.missed;
    used.missed_by = found.reason;
  }
  if (used.open > 0) return false;
  const auto [seen, missed] = std::pair(std::exchange(used.seen, 0), std::exchange(used.missed, 0));
  used.has_compared = seen + missed > 0;
  if (missed > seen) {
    used.blinded_by = used.missed_by;
    used.good_looks = 0;
  } else if (is_blind(with) && seen > 0 && ++used.good_looks >= looks_to_recover) {
    used.blinded_by = none;
    used.good_looks = 0;
  }
  return true;
}

}  // namespace statushive::actors
