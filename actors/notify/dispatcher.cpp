#include "actors/notify/dispatcher.hpp"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/notifications/delivery_store.hpp"
#include "storage/store/owned/owned_store.hpp"

namespace statushive::notify {
namespace {

/// For what nothing announces: time, another owner, a cluster that takes commands again.
constexpr std::chrono::milliseconds look_interval{250};
/// Longer than a breaker's pause, and than a hand-over with its claims.
constexpr std::chrono::seconds stuck_after{50};

update_channel move_of(const channel& which, const boost::json::object& to) {
  auto settings = channels::parsed_object(which.spec.settings.text);
  for (const auto& one : to)
    settings[one.key()] = channels::text_of(&one.value());
  update_channel change{which.id, {}};
  change.patch[&channel_spec::settings].text = boost::json::serialize(settings);
  return change;
}

/// Without what a cluster below reliable_alerts_level would refuse.
delivery_report for_older_nodes(delivery_report report) {
  report.attempt.blocked_address.clear();
  report.may_have_arrived = report.hands_over = report.is_probe = false;
  return report;
}

}  // namespace

void dispatcher::stir(const channel_id& id) {
  auto& one = channels_.try_emplace(id, watched{lane(time_, cluster_.self())}).first->second;
  one.look_at = {};
  one.stirred_at = time_.steady_now();
}

result<std::chrono::milliseconds> dispatcher::turn() {
  if (!std::exchange(knows_channels_, true)) {
    const auto all = used_channels(cluster_.view());
    if (!all) return all.failure();
    for (const auto& id : *all)
      stir(id);
  }
  if (!has_level_ && !channels_.empty()) {
    const auto level = storage::cluster_feature_level(cluster_.view());
    if (!level) return level.failure();
    has_level_ = *level >= reliable_alerts_level;
  }
  const auto now = time_.steady_now();
  auto next = now + look_interval;
  for (auto& [id, one] : channels_) {
    if (auto sent = send_claimed(one); !sent) return sent.failure();
    renew_claims(one);
    if (auto seen = one.look_at <= now ? look_at(id, one) : result<void>(); !seen)
      return seen.failure();
    next = std::min(next, one.look_at);
  }
  std::erase_if(channels_, [](const auto& entry) {
    const watched& one = entry.second;
    return one.waiting == 0 && !one.is_claiming && one.way.to().spec.broken.empty() &&
           one.way.is_at_rest();
  });
  record();
  if (auto asked = review(); !asked) return asked.failure();
  return std::chrono::ceil<std::chrono::milliseconds>(next - now);
}

result<void> dispatcher::look_at(const channel_id& id, watched& one) {
  const auto now = time_.steady_now();
  one.look_at = now + look_interval;
  if (one.is_claiming || one.claimed.size() > notification_batch_max / 2) return {};
  const auto state = cluster_.view();
  const auto to = storage::owned_store<channel_spec>::find(state, id);
  if (!to) return to.failure();
  const auto counts = find_channel_state(state, id);
  if (!counts) return counts.failure();
  const auto type = *to ? types_.find((*to)->spec.type) : types_.end();
  one.way.follow(to->value_or(channel()), type == types_.end() ? nullptr : &type->second);
  one.waiting = *to && *counts ? (*counts)->waiting : 0;
  one.first.reset();
  if (!*to || !*counts || (one.waiting == 0 && (*to)->spec.broken.empty())) return {};
  auto read = visit_outbox(
      state, id, [&](const auto&, const auto& entry) { return one.first = entry, false; });
  if (!read) return read;
  const auto responsible = sender_of(state, id);
  if (!responsible) return responsible.failure();
  // A provider with a rate gets no more than is claimed, so little is.
  if (*responsible != cluster_.self() || is_winding_down_ ||
      (!one.claimed.empty() && type != types_.end() && type->second.every.count() > 0))
    return {};
  return claim_next(one, state, **counts);
}

result<void> dispatcher::claim_next(watched& one, const storage::table_reader& state,
                                    const channel_state& counts) {
  const auto& id = one.way.to().id;
  const bool probes = has_level_ && one.way.is_probe_due(counts);
  // Where refusals broke the channel, what is held may be their cause, and so prove nothing.
  const bool needs_news = counts.waiting == 0 || counts.refusals >= storage::refusals_max;
  if (probes && needs_news && counts.storm.summary_at) {
    claim(one, {.channel = id, .ids = {}, .is_probe = true});
    return {};
  }
  const auto chosen = one.way.choose(state, probes);
  if (!chosen) return chosen.failure();
  if (!chosen->empty()) claim(one, {id, *chosen});
  if (one.way.free_at() > time_.steady_now())
    one.look_at = std::min(one.look_at, one.way.free_at());
  return {};
}

void dispatcher::claim(watched& one, const claim_notifications& wanted) {
  one.is_claiming = true;
  cluster_.propose(
      wanted, [&one, ids = wanted.ids, asked = time_.steady_now()](const command_result& outcome) {
        one.is_claiming = false;
        for (const auto& id : ids)
          outcome ? void(one.claimed.emplace_back(id, asked)) : one.way.release(id);
        if (outcome) one.look_at = {};
      });
}

/// A mail server may take minutes, and no other node must repeat the message meanwhile.
void dispatcher::renew_claims(watched& one) {
  if (!has_level_ || one.sending.empty() || time_.steady_now() < one.renew_at) return;
  one.renew_at = time_.steady_now() + lane::renewal_interval;
  cluster_.propose(claim_notifications{.channel = one.way.to().id,
                                       .ids = {one.sending.begin(), one.sending.end()},
                                       .is_renewal = true},
                   [](const auto&) {});
}

/// The node that sends next need not wait for these claims to expire.
void dispatcher::release_claims(watched& one) {
  claim_notifications unsent{.channel = one.way.to().id, .ids = {}, .is_release = true};
  for (const auto& claimed : std::exchange(one.claimed, {}))
    unsent.ids.push_back(claimed.first);
  const auto forget = [&one, ids = unsent.ids](const command_result&) {
    for (const auto& id : ids)
      one.way.release(id);
  };
  has_level_ && !unsent.ids.empty() ? cluster_.propose(unsent, forget) : forget(std::string());
}

result<void> dispatcher::send_claimed(watched& one) {
  const auto has_room = [&] {
    return one.sending.size() < one.way.at_once() &&
           sending_ < (one.sending.empty() ? sending_max : sending_max / 4);
  };
  for (; !one.claimed.empty() && has_room(); one.claimed.pop_front()) {
    const auto [id, asked] = one.claimed.front();
    auto what = envelope_of(cluster_.view(), id, one.way.to().spec, cluster_.self());
    if (!what) return what.failure();
    if (!*what || is_winding_down_ || time_.steady_now() - asked > lane::claim_use_max) {
      one.way.release(id);
      continue;
    }
    if (one.sending.empty()) one.renew_at = time_.steady_now() + lane::renewal_interval;
    one.sending.insert(id);
    ++sending_;
    const bool is_trial = (*what)->message.trial.has_value();
    send_(**std::move(what),
          [this, &one, is_trial](const delivery& made) { on_delivery(one, made, is_trial); });
  }
  return {};
}

void dispatcher::on_delivery(watched& one, const delivery& made, bool is_trial) {
  one.sending.erase(made.report.id);
  --sending_;
  reports_.emplace_back(&one, has_level_ ? made.report : for_older_nodes(made.report));
  if (is_trial) return;
  one.way.learn(made.verdict);
  if (made.verdict.outcome == delivery_outcome::delivered) return;
  // The lane decides anew whether the rest may go.
  release_claims(one);
  if (made.verdict.outcome == delivery_outcome::moved) {
    cluster_.propose(move_of(one.way.to(), made.verdict.values), [](const auto&) {});
  }
}

void dispatcher::record() {
  if (reports_.empty() || time_.steady_now() < record_at_) return;
  record_deliveries batch;
  for (size_t i = 0; i < std::min(reports_.size(), notification_batch_max); ++i)
    batch.reports.push_back(reports_[i].second);
  record_at_ = steady_time::max();
  cluster_.propose(batch, [this, count = batch.reports.size()](const command_result& outcome) {
    record_at_ = outcome ? steady_time() : time_.steady_now() + look_interval;
    for (size_t i = 0; outcome && i < count; ++i, reports_.pop_front()) {
      auto& [one, report] = reports_.front();
      one->way.release(report.id);
      one->look_at = {};
    }
  });
}

result<void> dispatcher::review() {
  if (time_.steady_now() < review_at_) return {};
  review_at_ = time_.steady_now() + look_interval;
  const auto is_due = is_review_due(cluster_.view(), time_.now());
  if (!is_due) return is_due.failure();
  if (!*is_due || !cluster_.is_leader()) return {};
  review_at_ = steady_time::max();
  cluster_.propose(review_alerts{}, [this](const command_result& outcome) {
    review_at_ = outcome ? steady_time() : time_.steady_now() + look_interval;
  });
  return {};
}

dispatcher::backlog dispatcher::look() const {
  backlog all;
  all.sending = sending_;
  for (const auto& [id, one] : channels_) {
    all.waiting += one.waiting;
    if (!one.way.to().spec.broken.empty()) {
      ++all.broken_channels;
    } else if (one.first) {
      const timestamp since = one.first->expires_at - notification_life;
      all.oldest = std::min(all.oldest.value_or(since), since);
      all.is_stuck |=
          one.first->tried_at == timestamp() && time_.steady_now() - one.stirred_at > stuck_after;
    }
  }
  return all;
}

}  // namespace statushive::notify
