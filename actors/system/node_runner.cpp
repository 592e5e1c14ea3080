#include "actors/system/node_runner.hpp"

#include "actors/checks/push/push_verdict.hpp"
#include "actors/gateway/checks/check_secrets.hpp"
#include "proto/model/checks/reasons.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/monitors/push_store.hpp"

namespace statushive::actors {

void node_runner::connect(parts to) {
  since_ = parts_.emplace(std::move(to)).wall.now();
  reader_.emplace("pushes", [this] { return look_at_level(); });
  is_connected_ = true;
}

void node_runner::stop() {
  if (reader_) reader_->stop();
}

worker::duration node_runner::look_at_level() {
  if (may_keep_details_) return worker::until_woken;
  const auto level = cluster_feature_level(parts_->control.view());
  may_keep_details_ = level && *level >= all_checks_level;
  return std::chrono::seconds(1);
}

bool node_runner::submit(checks::check_request request) {
  if (!is_connected_) return false;
  if (request.type == monitor_type::push) {
    reader_->post(
        [this, ticket = request.ticket, id = request.monitor] { deliver(ticket, judge(id)); });
    return true;
  }
  const auto opened = parts_->key != nullptr ? open_secrets(request, *parts_->key) : result<void>();
  if (opened) return parts_->engine.submit(std::move(request));
  deliver(request.ticket, opened.failure());
  return true;
}

void node_runner::set_policy(const settings& changed) {
  if (is_connected_) parts_->engine.set_policy(address_policy(changed.allow_targets));
}

result<checks::check_outcome> node_runner::judge(const monitor_id& id) const {
  const auto state = parts_->control.view();
  const auto subject = find_monitor(state, id);
  const auto heard = subject ? pushes_of(state, id) : subject.failure();
  if (!heard) return heard.failure();
  const auto now = parts_->wall.now();
  monitor untried;  // For a trial.
  untried.standing.since = now;
  return checks::judge_pushes(subject->value_or(untried), *heard, now, since_);
}

void node_runner::deliver(uint64_t ticket, const result<checks::check_outcome>& found) const {
  auto outcome = found ? *found : checks::check_outcome();
  if (!found) {
    outcome.reason = failure_reason::internal;
    outcome.message = failure_for(outcome.reason, {found.failure().message()}).message;
  }
  outcome.ticket = ticket;
  parts_->deliver({std::move(outcome)});
}

}  // namespace statushive::actors
