#include "cluster/replication/day_copier.hpp"

#include <algorithm>
#include <iterator>

#include "storage/encoding/day_rollup.hpp"

namespace statushive::cluster {
namespace {

using namespace std::chrono_literals;
using storage::day_of_hour;

constexpr size_t page_bytes_wanted = 384 << 10;
/// More than one monitor's day can take.
constexpr size_t page_bytes_max = 32 << 20;
constexpr auto patience = 30s;
/// From the start to the first comparison, and from one look for days to compare to the next.
constexpr auto comparison_pause = 10min;
/// Behind a day's end, for nodes to close it and for what comes late.
constexpr auto comparison_grace = 1h;
/// Days that are compared anew after a start.
constexpr uint32_t days_compared_max = 7;
/// Something may still come late for these.
constexpr uint32_t days_compared_twice = 2;

uint32_t day_of(timestamp moment) {
  return day_of_hour(storage::hour_of(moment));
}

}  // namespace

void day_copier::assign(const shard& row) {
  rows_.insert_or_assign(row.number, row);
}

std::vector<node_id> day_copier::partners_of(const shard& row) const {
  std::vector<node_id> partners;
  if (std::ranges::find(row.replicas, self_) == row.replicas.end()) return partners;
  if (row.owner != self_) return {row.owner};
  std::ranges::copy_if(row.replicas, std::back_inserter(partners),
                       [this](node_id one) { return one != self_; });
  return partners;
}

void day_copier::peer_up(node_id peer) {
  peers_.insert(peer);
  answers_.erase(peer);
}

void day_copier::peer_down(node_id peer) {
  peers_.erase(peer);
  answers_.erase(peer);
  std::erase_if(comparisons_, [peer](const job& one) { return one.from == peer; });
  std::vector<job> lost;
  std::erase_if(copies_, [&](const job& one) {
    if (one.from == peer) lost.push_back(one);
    return one.from == peer;
  });
  if (running_ && running_->what.from == peer) {
    if (!running_->what.is_comparison) lost.push_back(running_->what);
    running_.reset();
  }
  counters_.failures += lost.size();
  for (const auto& one : lost)
    host_.copied(one.shard, std::nullopt);
}

void day_copier::writable(node_id peer, moment now) {
  flush(peer);
  if (running_ && running_->what.from == peer && !running_->is_sent) send_question(now);
}

void day_copier::copy(shard_number shard, node_id from, moment now) {
  if (!peers_.contains(from)) {
    ++counters_.failures;
    host_.copied(shard, std::nullopt);
    return;
  }
  copies_.push_back({.shard = shard, .from = from});
  begin_next(now);
}

void day_copier::tick(moment now) {
  for (const auto peer : peers_)
    flush(peer);
  if (running_ && now.steady - running_->asked_at >= patience) fail(now);
  if (running_ && !running_->is_sent) send_question(now);
  if (!next_plan_) next_plan_ = now.steady + comparison_pause;
  if (now.steady >= *next_plan_) plan_comparisons(now);
  begin_next(now);
}

void day_copier::received(node_id from, std::string_view bytes, moment now) {
  const auto message = decode_copy_message(bytes);
  if (!message) {
    ++counters_.messages_invalid;
    return;
  }
  if (message->body.index() <= 2) {
    answer(from, *message);
    return;
  }
  const bool is_awaited = running_ && running_->what.from == from && running_->is_sent &&
                          running_->question.number == message->number;
  if (is_awaited) take_answer(*message, now);
}

// Who copies.

void day_copier::begin_next(moment now) {
  if (running_) return;
  auto& from = copies_.empty() ? comparisons_ : copies_;
  if (from.empty()) return;
  running_ = run{};
  running_->what = from.front();
  from.pop_front();
  const auto& what = running_->what;
  if (!what.is_comparison) {
    ask(extent_question{what.shard}, now);
    return;
  }
  running_->extent.first_day = what.first_day;
  running_->end_day = what.last_day + 1;
  next_window(now);
}

void day_copier::ask(decltype(copy_message::body) question, moment now) {
  running_->question = {++questions_, std::move(question)};
  running_->asked_at = now.steady;
  send_question(now);
}

void day_copier::send_question(moment now) {
  const auto outcome = port_.send(running_->what.from, topic::chunks, encode(running_->question));
  running_->is_sent = outcome == send_outcome::accepted;
  if (running_->is_sent) running_->asked_at = now.steady;
}

void day_copier::take_answer(const copy_message& answer, moment now) {
  const auto& question = running_->question.body;
  if (const auto* extent = std::get_if<extent_answer>(&answer.body);
      extent != nullptr && std::holds_alternative<extent_question>(question)) {
    take_extent(*extent, now);
  } else if (const auto* digests = std::get_if<digest_answer>(&answer.body);
             digests != nullptr && std::holds_alternative<digest_question>(question)) {
    take_digests(*digests, now);
  } else if (const auto* page = std::get_if<page_answer>(&answer.body);
             page != nullptr && std::holds_alternative<page_question>(question)) {
    take_page(*page, now);
  } else {
    fail(now);
  }
}

void day_copier::take_extent(const extent_answer& answer, moment now) {
  const auto& extent = answer.extent;
  // Hours are sealed here as they are there; one that is not over here must not be.
  const bool is_plausible = extent.open_hour > 0 &&
                            extent.open_hour <= storage::hour_of(now.wall) + 1 &&
                            extent.first_day <= day_of_hour(extent.open_hour);
  if (!is_plausible) {
    fail(now);
    return;
  }
  running_->extent = extent;
  running_->end_day = day_of_hour(extent.open_hour - 1) + 1;
  next_window(now);
}

void day_copier::next_window(moment now) {
  auto& open = *running_;
  if (open.end_day <= open.extent.first_day) {
    finish(now);
    return;
  }
  const auto days = std::min(open.end_day - open.extent.first_day, digest_days_max);
  open.window_first = open.end_day - days;
  ask(digest_question{open.what.shard, open.window_first, days}, now);
}

void day_copier::take_digests(const digest_answer& answer, moment now) {
  auto& open = *running_;
  if (answer.digests.size() != open.end_day - open.window_first) {
    fail(now);
    return;
  }
  open.days.clear();
  for (size_t i = 0; i < answer.digests.size(); ++i) {
    const auto day = open.window_first + static_cast<uint32_t>(i);
    const auto& theirs = answer.digests[i];
    const auto ours = store_.digest(open.what.shard, day);
    if (!ours) {
      fail(now);
      return;
    }
    const bool are_closed = theirs && *ours;
    if (are_closed) ++counters_.days_compared;
    if (are_closed && theirs == *ours) continue;
    if (are_closed) ++counters_.days_different;
    if (!are_closed && open.what.is_comparison) {
      open.has_open_day = true;
      continue;
    }
    open.days.push_back(day);
  }
  open.end_day = open.window_first;
  next_day(now);
}

void day_copier::next_day(moment now) {
  auto& open = *running_;
  if (open.days.empty()) {
    next_window(now);
    return;
  }
  open.page.clear();
  ask(page_question{open.what.shard, open.days.back(), monitor_number()}, now);
}

void day_copier::take_page(const page_answer& answer, moment now) {
  auto& open = *running_;
  if (open.page.size() + answer.part.size() > page_bytes_max) {
    fail(now);
    return;
  }
  open.page += answer.part;
  open.asked_at = now.steady;
  if (!answer.is_last) return;
  ++counters_.pages_received;
  counters_.bytes_received += open.page.size();
  const auto merged =
      store_.merge_day(open.what.shard, open.days.back(), open.extent.open_hour, open.page);
  if (!merged) {
    fail(now);
    return;
  }
  counters_.heartbeats_copied += merged->heartbeats;
  if (open.what.is_comparison) counters_.heartbeats_repaired += merged->heartbeats;
  const auto& asked = std::get<page_question>(open.question.body);
  if (answer.next && *answer.next > asked.from) {
    open.page.clear();
    ask(page_question{asked.shard, asked.day, *answer.next}, now);
    return;
  }
  open.days.pop_back();
  next_day(now);
}

void day_copier::finish(moment now) {
  const auto done = *std::move(running_);
  running_.reset();
  if (done.what.is_comparison) {
    if (!done.has_open_day) compared_[{done.what.shard, done.what.from}] = done.what.last_day;
  } else if (store_.skip_to(done.what.shard, done.extent)) {
    ++counters_.copies;
    host_.copied(done.what.shard, done.extent.gone);
  } else {
    ++counters_.failures;
    host_.copied(done.what.shard, std::nullopt);
  }
  begin_next(now);
}

void day_copier::fail(moment now) {
  const auto what = running_->what;
  running_.reset();
  ++counters_.failures;
  if (!what.is_comparison) host_.copied(what.shard, std::nullopt);
  begin_next(now);
}

// Whom others copy from.

void day_copier::answer(node_id to, const copy_message& question) {
  if (!peers_.contains(to)) return;
  // Whoever asks anew does not wait for an answer of before.
  auto& parts = answers_[to];
  parts.clear();
  copy_message reply{question.number, no_answer()};
  if (const auto* asked = std::get_if<page_question>(&question.body)) {
    answer_page(to, question.number, *asked);
    return;
  }
  if (const auto* of = std::get_if<extent_question>(&question.body)) {
    auto extent = store_.sealed(of->shard);
    if (extent && *extent) reply.body = extent_answer{**std::move(extent)};
  } else if (const auto* asked = std::get_if<digest_question>(&question.body)) {
    digest_answer digests;
    for (uint32_t i = 0; i < asked->days; ++i) {
      const auto digest = store_.digest(asked->shard, asked->first_day + i);
      if (!digest) break;
      digests.digests.push_back(*digest);
    }
    if (digests.digests.size() == asked->days) reply.body = std::move(digests);
  }
  parts.push_back(encode(reply));
  flush(to);
}

void day_copier::answer_page(node_id to, uint64_t number, const page_question& question) {
  auto& parts = answers_[to];
  const auto page = store_.read_day(question.shard, question.day, question.from, page_bytes_wanted);
  if (!page) {
    parts.push_back(encode({number, no_answer()}));
  } else {
    ++counters_.pages_sent;
    for (std::string_view rest = page->rows; !rest.empty();) {
      const auto part = rest.substr(0, page_part_bytes_max);
      rest.remove_prefix(part.size());
      parts.push_back(encode({number, page_answer{part, rest.empty(), page->next}}));
    }
  }
  flush(to);
}

void day_copier::flush(node_id to) {
  const auto found = answers_.find(to);
  if (found == answers_.end()) return;
  auto& parts = found->second;
  while (!parts.empty() && port_.send(to, topic::chunks, parts.front()) == send_outcome::accepted)
    parts.pop_front();
}

// Days to compare.

void day_copier::plan_comparisons(moment now) {
  next_plan_ = now.steady + comparison_pause;
  const auto today = day_of(now.wall - comparison_grace);
  if (today == 0) return;
  const auto last = today - 1;
  for (const auto& [number, row] : rows_) {
    for (const auto partner : partners_of(row)) {
      const auto known = compared_.find({number, partner});
      if (!peers_.contains(partner) || (known != compared_.end() && known->second >= last))
        continue;
      auto days = days_compared_max;
      if (known != compared_.end())
        days = std::min(days, std::max(last - known->second, days_compared_twice));
      job wanted{number, partner, true, last - std::min(last, days - 1), last};
      const bool is_waiting = std::ranges::any_of(
          comparisons_, [&](const job& one) { return one.shard == number && one.from == partner; });
      if (!is_waiting) comparisons_.push_back(wanted);
    }
  }
}

day_copier::statistics day_copier::counters() const {
  auto now = counters_;
  now.waiting = copies_.size() + comparisons_.size() + (running_ ? 1 : 0);
  return now;
}

const figure_rows<day_copier::statistics> day_copier::statistics::figures = {
    {&statistics::copies, "statushive_shard_copies_total",
     "Shards whose heartbeats were copied from another node as whole days."},
    {&statistics::failures, "statushive_shard_copy_failures_total",
     "Copies and comparisons that broke off; they are tried again."},
    {&statistics::days_compared, "statushive_copy_comparisons_total",
     "Days of shards that were compared with another node's."},
    {&statistics::days_different, "statushive_copy_differences_total",
     "Days among them that were not the same."},
    {&statistics::bytes_received, "statushive_copied_bytes_total",
     "Bytes of days received from other nodes."},
    {[](const statistics& now) {
       return static_cast<double>(now.heartbeats_copied - now.heartbeats_repaired);
     },
     "statushive_copied_heartbeats_total",
     "Heartbeats among them that were missing here, by why they were asked for.", "reason",
     "new_copy"},
    {&statistics::heartbeats_repaired, "statushive_copied_heartbeats_total", "", "reason",
     "difference"},
    {&statistics::waiting, "statushive_shard_copies_pending",
     "Shards that wait to be copied or compared."},
    {&statistics::messages_invalid, "statushive_replication_invalid_messages_total", "", "type",
     "days"},
};

}  // namespace statushive::cluster
