#include "actors/gateway/fleet/bulk_update.hpp"

#include <algorithm>

#include "actors/gateway/fleet/gathering.hpp"

namespace statushive {
namespace {

/// They share a write to the log, and leave room in it for the changes of others.
constexpr size_t updates_at_a_time = 100;
/// With the deadline of the last ones it is less than the edge waits.
constexpr std::chrono::seconds bulk_patience{15};

struct bulk_run {
  const gateway_services& services;
  account_id account;
  size_t count;
  std::function<void(size_t, const reply<monitor_id>&)> step;
  std::function<void(const bulk_results&)> done;
  steady_time ends_at = services.time.steady_now() + bulk_patience;
  bulk_results results = {};

  void give_up(const error& why) {
    results.resize(count, why);
    done(results);
  }
};

void run_some(const std::shared_ptr<bulk_run>& run) {
  const auto first = run->results.size();
  const auto count = std::min(updates_at_a_time, run->count - first);
  if (count == 0) return run->done(run->results);
  if (run->services.time.steady_now() > run->ends_at)
    return run->give_up({errc::unavailable, "queue_full", "there was no time left for it"});
  const auto put = gathering<std::optional<result<monitor_id>>>(count, [run](const auto& some) {
    for (const auto& one : some)
      run->results.push_back(*one);
    if (const auto& last = *some.back(); !last && last.failure().code() == errc::unavailable)
      return run->give_up(last.failure());
    // Away from the thread that made the last callback, which must not read.
    run->services.long_reads.submit_next(run->account, [run](const result<void>& turn) {
      turn ? run_some(run) : run->give_up(turn.failure());
    });
  });
  for (size_t i = 0; i < count; ++i)
    run->step(first + i, [put, i](const result<monitor_id>& done) { put(i, done); });
}

reply<monitor_overview> id_to(const reply<monitor_id>& done) {
  return [done](const result<monitor_overview>& made) {
    made ? done(made->monitor.id) : done(made.failure());
  };
}

}  // namespace

void update_each(const gateway_services& with, monitor_gateway& monitors, const caller& who,
                 const bulk_change& wanted, reply<bulk_outcome> answer) {
  const auto step = [&monitors, who, wanted](size_t i, const reply<monitor_id>& done) {
    monitors.update(who, wanted.ids[i], wanted.patch, id_to(done));
  };
  const auto sum_up = [ids = wanted.ids, answer = std::move(answer)](const bulk_results& all) {
    bulk_outcome outcome;
    for (size_t i = 0; i < all.size(); ++i) {
      if (!all[i])
        outcome.refused.push_back({ids[i], all[i].failure().reason(), all[i].failure().message()});
    }
    outcome.changed = static_cast<uint32_t>(all.size() - outcome.refused.size());
    answer(std::move(outcome));
  };
  run_some(
      std::make_shared<bulk_run>(bulk_run{with, who.account, wanted.ids.size(), step, sum_up}));
}

void exchange_each(const gateway_services& with, monitor_gateway& monitors, const caller& who,
                   const bulk_exchange& wanted, reply<bulk_results> answer) {
  const auto deletions = wanted.to_delete.size();
  const auto step = [&monitors, who, wanted, deletions](size_t i, const reply<monitor_id>& done) {
    if (i >= deletions) return monitors.create(who, wanted.to_create[i - deletions], id_to(done));
    const auto id = wanted.to_delete[i];
    monitors.remove(
        who, id, [done, id](const result<void>& gone) { gone ? done(id) : done(gone.failure()); });
  };
  run_some(std::make_shared<bulk_run>(
      bulk_run{with, who.account, deletions + wanted.to_create.size(), step, std::move(answer)}));
}

}  // namespace statushive
