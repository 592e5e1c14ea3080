#include "actors/outage/kept_failure.hpp"

#include <string_view>

namespace statushive::actors {
namespace {

/// This text marks a kept failure in stored heartbeats, whose format has no flag for it. Never
/// change it.
constexpr std::string_view kept_mark = "not confirmed: ";

}  // namespace

bool is_targets_answer(failure_reason reason) {
  using enum failure_reason;
  switch (reason) {
    case http_status:
    case keyword_missing:
    case keyword_found:
    case json_mismatch:
    case too_many_redirects:
    case wrong_protocol:
    case service_error:
    case login_refused: return true;
    default: return false;
  }
}

heartbeat as_kept_failure(heartbeat failed) {
  failed.result = check_result::no_data;
  failed.message.insert(0, kept_mark);
  return failed;
}

heartbeat as_counted_failure(heartbeat kept) {
  kept.result = check_result::down;
  kept.message.erase(0, kept_mark.size());
  return kept;
}

outage_evidence evidence_of(const heartbeat& beat) {
  if (beat.result == check_result::no_data) {
    return is_targets_answer(beat.reason) && beat.message.starts_with(kept_mark)
               ? outage_evidence::kept_failure
               : outage_evidence::none;
  }
  if (beat.result != check_result::down) return outage_evidence::success;
  // Old versions stored a forbidden address as down.
  return is_own_trouble(beat.reason) ? outage_evidence::none : outage_evidence::failure;
}

}  // namespace statushive::actors
