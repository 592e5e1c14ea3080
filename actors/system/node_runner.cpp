#include "actors/system/node_runner.hpp"

#include "actors/checks/push/push_verdict.hpp"
#include "actors/gateway/checks/check_secrets.hpp"
#include "proto/model/checks/reasons.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/monitors/push_store.hpp"

namespace statushive::actors {
namespace {

constexpr std::chrono::milliseconds quorum_look_interval{500};
/// A leader that is silent for longer is about to be replaced, and pushes wait meanwhile.
constexpr std::chrono::seconds leader_silence_max{1};

}  // namespace

void node_runner::connect(parts to) {
  parts_.emplace(std::move(to));
  reader_.emplace("pushes", quorum_look_interval, [this] {
    look_at_level();
    look_at_quorum();
  });
  is_connected_ = true;
}

void node_runner::stop() {
  if (reader_) reader_->stop();
}

void node_runner::look_at_level() {
  if (may_keep_details_) return;
  const auto level = cluster_feature_level(parts_->control.view());
  may_keep_details_ = level && *level >= all_checks_level;
}

void node_runner::look_at_quorum() {
  const auto silence = parts_->control.staleness();
  const bool has_lease =
      parts_->lease == nullptr || parts_->lease->is_held(parts_->wall.steady_now());
  reception_.note(parts_->wall.now(), has_lease && silence && *silence <= leader_silence_max);
}

bool node_runner::submit(checks::check_request request) {
  if (!is_connected_) return false;
  if (request.type == monitor_type::push) {
    reader_->post(
        [this, ticket = request.ticket, id = request.monitor] { judge(ticket, id, false); });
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

void node_runner::judge(uint64_t ticket, const monitor_id& id, bool is_current) {
  look_at_quorum();
  const auto state = parts_->control.view();
  const auto stored = find_monitor(state, id);
  const auto heard = stored ? pushes_of(state, id) : stored.failure();
  if (!heard) return deliver(ticket, heard.failure());
  const auto now = parts_->wall.now();
  monitor untried;  // For a trial.
  untried.standing.since = now;
  const auto subject = stored->value_or(untried);
  const auto found = checks::judge_pushes(subject, *heard, now, reception_);
  // The quorum may have been lost a moment ago, or this node may not have applied the push yet.
  const bool is_news =
      found.reason == failure_reason::push_late && subject.standing.state != monitor_state::down;
  if (is_news && !is_current) return judge_when_current(ticket, id);
  deliver(ticket, found);
}

void node_runner::judge_when_current(uint64_t ticket, const monitor_id& id) {
  parts_->control.read_barrier([this, ticket, id](const result<void>& passed) {
    reader_->post([this, ticket, id, has_quorum = passed.has_value()] {
      if (has_quorum) return judge(ticket, id, true);
      deliver(ticket, checks::pushes_not_accepted());
    });
  });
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
