#include "storage/store/notifications/storms.hpp"

#include <algorithm>

namespace statushive::storage {
namespace {

review summary_review(const channel& of, timestamp due) {
  return {due, review_kind::summary, std::string(of.id.raw())};
}

/// Whether the outage that ends was one of the storm's.
bool leaves(storm& weather, const notification_id& thread) {
  if (thread < weather.first || weather.next.still_down == 0) return false;
  --weather.next.still_down;
  return true;
}

/// Whether the subject has, or gets, one of the places of those that are told at once.
bool leads(storm& weather, const subject_id& subject, size_t places) {
  if (std::ranges::count(weather.leaders, subject) > 0) return true;
  if (weather.leaders.size() >= places) return false;
  weather.leaders.push_back(subject);
  return true;
}

/// A summary has one line for a subject: its latest news.
void gather(storm& weather, const notification& message) {
  auto& next = weather.next;
  const bool is_first = message.thread == message.id;
  const bool is_untold = message.thread >= weather.first_gathered;
  if (is_first) {
    ++next.down;
    weather.is_raging = true;
  } else if (is_end(message.kind) && is_untold) {
    next.down -= std::min(next.down, 1u);
  } else if (is_untold) {
    return;
  }
  if (!is_first) ++(message.kind == notification_kind::up ? next.up : next.other);
  const auto line =
      std::ranges::find(weather.listed, message.facts.subject, &gathered_message::subject);
  if (line != weather.listed.end()) {
    line->id = message.id;
  } else if (weather.listed.size() < summary_lines_max) {
    weather.listed.push_back({message.facts.subject, message.id});
  }
}

}  // namespace

void send_or_gather(outbox& box, const channel& to, notification message) {
  // What people write and what is wrong with us are few, and each is worth a message.
  const size_t lead = to.spec.manner.lead;
  if (lead == 0 || message.facts.topic != alert_topic::monitor) return box.put(std::move(message));
  const auto now = box.context.now();
  auto& weather = box.state_of(to.id, to.account).storm;
  const bool is_calm = !weather.summary_at &&
                       std::chrono::abs(now - weather.window_at) >= storm_window &&
                       std::chrono::abs(now - weather.summarised_at) >= summary_pause;
  if (is_calm) {
    weather.window_at = now;
    weather.leaders.clear();
  }
  if (is_calm && !weather.is_raging) {
    weather.first = message.id;
    weather.next.still_down = 0;
  }
  if (message.thread == message.id) ++weather.next.still_down;
  const bool abates = is_end(message.kind) && leaves(weather, message.thread) && weather.is_raging;
  if (!weather.summary_at && !abates && to.spec.broken.empty() &&
      leads(weather, message.facts.subject, lead)) {
    return box.put(std::move(message));
  }
  if (!weather.summary_at) {
    weather.first_gathered = message.id;
    weather.summary_at =
        std::clamp(weather.summarised_at + summary_pause, now + storm_window, now + summary_pause);
    box.plan(summary_review(to, *weather.summary_at));
  }
  gather(weather, message);
  box.finish(std::move(message), notification_state::gathered);
  if (abates && weather.next.still_down == 0) summarise(box, to);
}

void pass_over_end(outbox& box, const channel& to, const notification_id& thread) {
  auto& weather = box.state_of(to.id, to.account).storm;
  if (leaves(weather, thread) && weather.next.still_down == 0) weather.is_raging = false;
}

void summarise(outbox& box, const channel& to) {
  auto& weather = box.state_of(to.id, to.account).storm;
  if (!weather.summary_at || !to.spec.broken.empty()) return;
  box.cancel(summary_review(to, *std::exchange(weather.summary_at, {})));
  weather.summarised_at = box.context.now();
  auto told = std::exchange(weather.next, {});
  weather.next.still_down = told.still_down;
  if (told.down == 0 && told.still_down <= to.spec.manner.lead) weather.is_raging = false;

  alert_facts facts;
  facts.since = box.context.now();
  facts.severity = incident_severity::minor;
  const auto listed = std::exchange(weather.listed, {});
  for (const auto& line : listed) {
    auto one = box.read(find_notification(box.context.rows, line.id));
    if (!one) continue;
    if (listed.size() == 1) {
      box.take(*one);
      one->state = notification_state::waiting;
      one->expires_at = box.context.now() + notification_life;
      return box.put(*std::move(one));
    }
    if (!is_end(one->kind)) facts.severity = std::max(facts.severity, one->facts.severity);
    told.lines.push_back({one->kind, std::move(one->facts)});
  }
  auto summary = box.make(to, notification_kind::summary, std::move(facts));
  summary.summary = std::move(told);
  box.put(std::move(summary));
}

}  // namespace statushive::storage
