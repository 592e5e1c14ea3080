#include "actors/page/page_content.hpp"

#include <algorithm>
#include <iterator>
#include <unordered_map>
#include <utility>

#include "proto/model/account.hpp"
#include "proto/model/automatic_incident.hpp"
#include "storage/store/accounts/account_store.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/pages/status_page_store.hpp"

namespace statushive::actors {
namespace {

using storage::table_reader;

error no_such_page(const status_page_id& id) {
  return {errc::not_found, "not_found", "there is no status page " + id.str()};
}

result<void> read_monitors(const table_reader& state, page_facts& to) {
  auto found = monitors_of(state, to.page);
  if (!found) return found.failure();
  to.monitors = *std::move(found);
  // Of the time between the two reads: what was deleted is in neither list.
  std::erase_if(to.page.spec.monitors, [&](const page_monitor& placed) {
    return std::none_of(to.monitors.begin(), to.monitors.end(),
                        [&](const monitor& one) { return one.id == placed.id; });
  });
  return {};
}

/// The latest updates that fit into the room, which they take, and the very latest in any case.
void keep_latest(std::vector<incident_update>& updates, size_t& room) {
  auto first = updates.end();
  while (first != updates.begin()) {
    const auto bytes = std::prev(first)->message.size();
    if (bytes > room && first != updates.end()) break;
    room -= std::min(bytes, room);
    --first;
  }
  updates.erase(updates.begin(), first);
}

result<void> read_incidents(const table_reader& state, timestamp now, page_facts& to) {
  size_t open = 0;
  size_t past = 0;
  std::vector<incident_id> chosen;
  const auto visited = visit_recent_incidents(
      state, to.page.account, now - past_incidents_shown, [&](const incident& one) {
        if (!is_on_page(one, to.page)) return true;
        auto& count = one.resolved_at ? past : open;
        const auto most = one.resolved_at ? past_incidents_max : open_incidents_max;
        if (count < most) chosen.push_back(one.id);
        ++count;
        return past < past_incidents_max;
      });
  if (!visited) return visited;
  size_t room = update_bytes_max;
  for (const auto& id : chosen) {
    auto found = find_incident_report(state, id);
    if (!found) return found.failure();
    if (!*found) continue;
    auto& postmortem = (*found)->incident.spec.postmortem;
    if (postmortem.size() > room) postmortem.clear();
    room -= postmortem.size();
    keep_latest((*found)->updates, room);
    to.incidents.push_back(**std::move(found));
  }
  return {};
}

/// Makes monitors and incidents of the state into those that visitors see.
class public_words {
 public:
  explicit public_words(const page_facts& facts) : language_(facts.page.spec.language) {
    for (size_t i = 0; i < facts.monitors.size(); ++i) {
      const auto& chosen = facts.page.spec.monitors[i].name;
      names_.emplace(facts.monitors[i].id, chosen.empty() ? facts.monitors[i].spec.name : chosen);
    }
  }

  [[nodiscard]] const std::string& name_of(const monitor_id& id) const { return names_.at(id); }

  [[nodiscard]] incident_report of(const incident_report& from) const {
    auto shown = from;
    auto& what = shown.incident;
    std::erase_if(what.spec.monitors, [&](const monitor_id& id) { return !names_.contains(id); });
    const auto& affected = what.spec.monitors;
    what.spec.title =
        public_title(what, affected.empty() ? "" : name_of(affected.front()), language_);
    what.acknowledged.reset();
    for (auto& update : shown.updates) {
      update.message = public_message(update, language_);
      update.author = {};
    }
    return shown;
  }

 private:
  page_language language_;
  std::unordered_map<monitor_id, std::string> names_;
};

void add_figures(const monitor_figures& figures, bool shows_response_times, public_monitor& to) {
  to.days = figures.days;
  to.past = figures.past;
  if (!shows_response_times) return to.past.hide_response_times();
  to.response_ms = figures.response_ms;
  to.responses = figures.responses;
}

}  // namespace

result<page_facts> read_page(const table_reader& state, const status_page_id& id, uint64_t index,
                             timestamp now) {
  auto page = find_status_page(state, id);
  if (!page) return page.failure();
  if (!*page) return no_such_page(id);
  return read_page(state, **std::move(page), index, now);
}

result<page_facts> read_page(const table_reader& state, status_page page, uint64_t index,
                             timestamp now) {
  page_facts facts;
  facts.index = index;
  facts.page = std::move(page);
  const auto owner = find_account(state, facts.page.account);
  if (!owner) return owner.failure();
  if (!*owner) return no_such_page(facts.page.id);
  facts.oldest = oldest_shown(**owner, now);
  if (auto read = read_monitors(state, facts); !read) return read.failure();
  if (auto read = read_incidents(state, now, facts); !read) return read.failure();
  return facts;
}

public_page public_view(const page_facts& facts, const page_figures& figures, timestamp now) {
  const public_words words(facts);
  public_page shown;
  shown.page = facts.page;
  shown.at = now;
  shown.index = facts.index;
  shown.page.spec.password_hash.clear();
  for (size_t i = 0; i < facts.monitors.size(); ++i) {
    const auto& from = facts.monitors[i];
    const auto& placed = facts.page.spec.monitors[i];
    auto& one = shown.monitors.emplace_back();
    one.id = from.id;
    one.name = words.name_of(from.id);
    one.description = placed.description;
    one.group = placed.group;
    one.state = from.standing.state;
    one.since = from.standing.since;
    const auto measured = figures.of.find(from.id);
    if (measured == figures.of.end()) {
      one.days = empty_days(now);
    } else {
      add_figures(measured->second, facts.page.spec.shows_response_times, one);
    }
  }
  for (const auto& one : facts.incidents) {
    auto& list = one.incident.resolved_at ? shown.past_incidents : shown.open_incidents;
    list.push_back(words.of(one));
  }
  shown.overall = overall_of(shown.monitors, shown.open_incidents);
  return shown;
}

overall_status overall_of(const std::vector<public_monitor>& monitors,
                          const std::vector<incident_report>& open) {
  size_t up = 0;
  size_t degraded = 0;
  size_t down = 0;
  size_t maintained = 0;
  size_t paused = 0;
  for (const auto& one : monitors) {
    up += one.state == monitor_state::up;
    degraded += one.state == monitor_state::degraded;
    down += one.state == monitor_state::down;
    maintained += one.state == monitor_state::maintenance;
    paused += one.state == monitor_state::paused;
  }
  const auto is_any = [&](incident_severity severity) {
    return std::ranges::any_of(
        open, [&](const incident_report& one) { return one.incident.spec.severity == severity; });
  };
  const auto known = up + degraded + down + maintained;
  if (is_any(incident_severity::critical) || (down > 0 && down == known)) {
    return overall_status::major_outage;
  }
  if (is_any(incident_severity::major) || down > 0) return overall_status::partial_outage;
  if (degraded > 0 || !open.empty()) return overall_status::degraded;
  if (maintained > 0) return overall_status::maintenance;
  if (up > 0) return overall_status::operational;
  return paused > 0 && paused == monitors.size() ? overall_status::paused : overall_status::unknown;
}

}  // namespace statushive::actors
