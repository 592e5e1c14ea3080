#include "actors/gateway/history/incident_timeline.hpp"

#include <algorithm>

#include "actors/gateway/history/node_names.hpp"
#include "storage/store/accounts/user_rows.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/transition_store.hpp"
#include "storage/store/notifications/notification_rows.hpp"
#include "storage/store/owned/owned_store.hpp"

namespace statushive {
namespace {

using timeline_entries = std::vector<timeline_entry>;

/// Of the newest messages about its monitors, so many are searched for those of its time.
constexpr uint32_t searched_messages_max = 5'000;

bool is_during(const incident& of, timestamp at) {
  return at >= of.started_at && at <= of.resolved_at.value_or(timestamp::max());
}

void sort_by_time(timeline_entries& entries) {
  std::ranges::stable_sort(entries, {}, &timeline_entry::at);
}

void keep_newest(timeline_entries& entries) {
  if (entries.size() <= timeline_machine_entries_max) return;
  sort_by_time(entries);
  entries.erase(entries.begin(), entries.end() - timeline_machine_entries_max);
}

timeline_entry entry_of(const monitor& subject, const transition_record& change,
                        const node_names& names) {
  timeline_entry entry{change.at,
                       timeline_type::transition,
                       subject.spec.name,
                       std::string(name_of(change.to)),
                       {},
                       subject.id,
                       change.reason};
  if (change.evidence.empty()) return entry;
  entry.text = change.evidence.front().message;
  entry.nodes = {names.of(change.evidence.front().node)};
  for (const auto witness : change.confirmed_by)
    entry.nodes.push_back(names.of(witness));
  return entry;
}

result<void> add_transitions(const storage::table_reader& state, const incident& of,
                             timeline_entries& to) {
  const auto names = node_names::at(state);
  if (!names) return names.failure();
  for (const auto& id : of.spec.monitors) {
    const auto subject = find_monitor(state, id);
    if (!subject) return subject.failure();
    if (!*subject) continue;
    const auto changes =
        state_history_of(state, (*subject)->number, storage::transitions_per_monitor_max);
    if (!changes) return changes.failure();
    for (const auto& change : *changes) {
      if (is_during(of, change.at)) to.push_back(entry_of(**subject, change, *names));
      if (change.at > of.started_at) continue;
      // People open an incident after the outage began.
      if (change.at < of.started_at && change.to == monitor_state::down)
        to.push_back(entry_of(**subject, change, *names));
      break;
    }
    if (to.size() > 2 * timeline_machine_entries_max) keep_newest(to);
  }
  return {};
}

result<void> add_messages(const storage::table_reader& state, const incident& of,
                          timeline_entries& to) {
  storage::notification_filter filter{{}, {subject_id(of.id.bytes())}, {}};
  for (const auto& id : of.spec.monitors)
    filter.subjects.emplace(id.bytes());
  const auto sent = list_notifications(state, of.account, filter, {searched_messages_max, 0});
  if (!sent) return sent.failure();
  for (const auto& one : sent->notifications) {
    if (!one.subscriber.is_nil() || !is_during(of, one.facts.since)) continue;
    const auto channel = storage::owned_store<channel_spec>::find(state, one.channel);
    if (!channel) return channel.failure();
    to.push_back({one.created_at, timeline_type::message, *channel ? (*channel)->spec.name : "",
                  std::string(name_of(one.state)), one.facts.name});
  }
  return {};
}

result<void> add_deed(const storage::table_reader& state, const user_id& by, timeline_entry entry,
                      timeline_entries& to) {
  const auto person = find_user(state, by);
  if (!person) return person.failure();
  if (*person) entry.subject = (*person)->email;
  to.push_back(std::move(entry));
  return {};
}

}  // namespace

result<timeline_entries> timeline_of(const storage::table_reader& state,
                                     const incident_report& report) {
  const auto& of = report.incident;
  timeline_entries entries;
  if (auto read = add_transitions(state, of, entries); !read) return read.failure();
  if (auto read = add_messages(state, of, entries); !read) return read.failure();
  keep_newest(entries);
  entries.push_back({of.created_at, timeline_type::opened});
  for (const auto& one : report.updates) {
    if (one.author.is_nil()) continue;  // Its transition tells more.
    auto read = add_deed(
        state, one.author,
        {one.created_at, timeline_type::update, {}, std::string(name_of(one.status)), one.message},
        entries);
    if (!read) return read.failure();
  }
  if (const auto& taken = of.acknowledged) {
    auto read = add_deed(state, taken->by, {taken->at, timeline_type::acknowledged}, entries);
    if (!read) return read.failure();
  }
  if (of.resolved_at) entries.push_back({*of.resolved_at, timeline_type::resolved});
  sort_by_time(entries);
  return entries;
}

}  // namespace statushive
