#include "actors/notify/lookout.hpp"

#include <algorithm>

#include "actors/zones/time_zone.hpp"
#include "actors/zones/wall_clock.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/notifications/notification_rows.hpp"

namespace statushive::notify {
namespace {

/// Part of stored subjects; never renumber.
enum class concern : uint8_t { presence = 1, disk = 2, backup = 3 };

subject_id subject_of(node_id node, concern which) {
  return *subject_id::from_raw(storage::encode_u64(static_cast<uint64_t>(which)) +
                               storage::encode_u64(node.value()));
}

/// A rule's offsets reach ten years ahead when they are written, and are renewed two years before
/// they run out.
constexpr std::chrono::days offsets_needed_for{730};

/// The offset that holds now, and the changes within offsets_needed_for.
std::vector<zone_offset> coming_offsets(const std::vector<zone_offset>& all, timestamp now) {
  std::vector<zone_offset> coming{{now, 0}};
  for (const auto& one : all) {
    if (one.from <= now) {
      coming.front().minutes = one.minutes;
    } else if (one.from < now + offsets_needed_for) {
      coming.push_back(one);
    }
  }
  return coming;
}

}  // namespace

result<lookout::findings> lookout::judge_nodes(const node_report& seen) {
  const auto members = list_members(cluster_.view());
  if (!members) return members.failure();
  const auto removed = removed_members(cluster_.view());
  if (!removed) return removed.failure();
  findings all;
  const auto note = [&](const member& one, concern which, const std::string& words,
                        timestamp since) {
    auto& facts = all[subject_of(one.id, which)];
    if (words.empty()) return;
    facts.emplace();
    facts->topic = alert_topic::node;
    facts->name = one.name;
    facts->detail = words;
    facts->since = since;
  };
  const bool is_leader = cluster_.is_leader();
  const auto before = std::exchange(troubled_since_, {});
  for (const auto& one : *members) {
    if (one.id == cluster_.self()) {
      note(one, concern::disk, seen.disk, time_.now());
      note(one, concern::backup, seen.backup, time_.now());
    }
    if (!is_leader) continue;
    const auto words =
        seen.members.contains(one.id) ? seen.members.at(one.id) : "it cannot be reached";
    const auto since =
        before.contains(one.id) ? before.at(one.id) : std::pair(time_.steady_now(), time_.now());
    if (!words.empty()) troubled_since_[one.id] = since;
    if (words.empty() || time_.steady_now() - since.first >= trouble_lasts)
      note(one, concern::presence, words, since.second);
  }
  for (const auto id : is_leader ? *removed : std::vector<node_id>()) {
    for (const auto which : {concern::presence, concern::disk, concern::backup})
      all[subject_of(id, which)].reset();
  }
  return all;
}

result<void> lookout::find_operators() {
  if (time_.steady_now() < operators_known_until_) return {};
  operators_known_until_ = time_.steady_now() + std::chrono::minutes(1);
  operators_.clear();
  return visit_decoded(cluster_.view(), storage::table::users, decode<user>, [&](const user& one) {
    if (one.role == role::admin) operators_.insert(one.account);
    return true;
  });
}

result<void> lookout::look_at_nodes(const node_report& seen) {
  if (auto reviewed = certificates_.review(); !reviewed) return reviewed;
  if (auto known = find_operators(); !known) return known;
  const auto found = judge_nodes(seen);
  if (!found) return found.failure();
  const auto state = cluster_.view();
  for (const auto& account : operators_) {
    const auto is_heard = has_channels(state, account);
    if (!is_heard) return is_heard.failure();
    if (!*is_heard) continue;
    for (const auto& [subject, facts] : *found) {
      const auto known = find_alert(state, account, subject);
      if (!known) return known.failure();
      report_trouble trouble{account, facts.value_or(alert_facts()), !facts, 0, {}};
      trouble.facts.subject = subject;
      if (known->has_value() != facts.has_value()) report(trouble);
    }
  }
  return {};
}

result<void> lookout::look_at_zones() {
  if (!cluster_.is_leader()) return {};
  return visit_decoded(
      cluster_.view(), storage::table_of<notification_rule_spec>, decode<notification_rule>,
      [&](const notification_rule& rule) {
        if (rule.spec.quiet_hours.empty() || !is_time_zone(rule.spec.time_zone)) return true;
        update_notification_rule change{rule.id, {}};
        auto& offsets = change.patch[&notification_rule_spec::offsets];
        offsets = wall_clock(rule.spec.time_zone).offsets(time_.now());
        if (coming_offsets(offsets, time_.now()) != coming_offsets(rule.spec.offsets, time_.now()))
          cluster_.propose(change, [](const auto&) {});
        return true;
      });
}

void lookout::report(const report_trouble& trouble) {
  const std::pair which(trouble.account, trouble.facts.subject);
  if (reporting_.insert(which).second)
    cluster_.propose(trouble, [this, which](const auto&) { reporting_.erase(which); });
}

}  // namespace statushive::notify
