#include "actors/page/page_builder.hpp"

#include <utility>

#include "actors/page/page_content.hpp"
#include "cluster/control/control_plane.hpp"
#include "proto/model/shard.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/transition_store.hpp"

namespace statushive::actors {

page_builder::page_builder(parts from, size_t pages_max)
    : parts_(std::move(from)),
      // Pages that were closed and opened again may have two questions for a moment.
      quick_("status pages", {.queued_max = 2 * pages_max}, parts_.time),
      slow_("page figures", {.queued_max = 2 * pages_max}, parts_.time) {}

void page_builder::build(const status_page_id& id, figures with, built done) {
  quick_.submit(
      {}, [this, id, with = std::move(with), done = std::move(done)](const result<void>& turn) {
        if (!turn) return done(turn.failure());
        done(built_now(id, with));
      });
}

void page_builder::measure(const built_page& page, figures earlier, measured done) {
  slow_.submit({}, [this, page, earlier = std::move(earlier),
                    done = std::move(done)](const result<void>& turn) {
    if (!turn) return done(turn.failure());
    done(measured_now(page, earlier));
  });
}

result<public_page> page_builder::view_draft(const status_page& draft) const {
  const auto now = parts_.time.now();
  const auto facts = read_page(parts_.control.view(), draft, 0, now);
  if (!facts) return facts.failure();
  built_page subjects;
  subjects.oldest = facts->oldest;
  for (const auto& one : facts->monitors)
    subjects.monitors.push_back({one.id, one.number});
  const auto past = measured_now(subjects, nullptr);
  if (!past) return past.failure();
  return public_view(*facts, **past, now);
}

void page_builder::stop() {
  quick_.stop();
  slow_.stop();
}

result<built_page> page_builder::built_now(const status_page_id& id, const figures& with) const {
  const auto now = parts_.time.now();
  // Before the rows: they may be newer than the index, never older.
  const auto index = parts_.control.status().applied_index;
  const auto facts = read_page(parts_.control.view(), id, index, now);
  if (!facts) return facts.failure();
  built_page made;
  made.oldest = facts->oldest;
  made.index = index;
  const auto settings = current_settings(parts_.control.view());
  if (!settings) return settings.failure();
  for (const auto& one : facts->monitors) {
    made.monitors.push_back({one.id, one.number});
    made.shards.push_back(shard_of(one.id, settings->shard_count));
  }
  for (const auto& one : facts->incidents)
    made.incidents.push_back(one.incident.id);
  if (with == nullptr) return made;
  auto page = std::make_shared<published_page>();
  page->content = public_view(*facts, *with, now);
  page->forms = parts_.render(page->content);
  page->password_hash = facts->page.spec.password_hash;
  made.page = std::move(page);
  return made;
}

result<page_source::figures> page_builder::measured_now(const built_page& page,
                                                        const figures& earlier) const {
  const auto transitions = [this](monitor_number monitor, size_t limit) {
    return state_history_of(parts_.control.view(), monitor, limit);
  };
  const auto history = [this](const monitor_id& monitor) { return parts_.heartbeats.of(monitor); };
  auto read = actors::measure(history, transitions, page.monitors, page.oldest, parts_.time.now(),
                              earlier.get());
  if (!read) return read.failure();
  return std::make_shared<const page_figures>(*std::move(read));
}

}  // namespace statushive::actors
