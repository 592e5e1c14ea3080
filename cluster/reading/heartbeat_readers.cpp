#include "cluster/reading/heartbeat_readers.hpp"

#include <algorithm>
#include <mutex>
#include <unordered_map>
#include <utility>

#include "cluster/reading/history_messages.hpp"
#include "cluster/reading/remote_history.hpp"

namespace statushive::cluster {
namespace {

bool contains(const std::vector<node_id>& nodes, node_id one) {
  return std::find(nodes.begin(), nodes.end(), one) != nodes.end();
}

/// Who has the shard's heartbeats, the owner first.
std::vector<node_id> holders_of(const shard& row) {
  std::vector<node_id> holders{row.owner};
  for (const auto node : row.in_sync) {
    if (node != row.owner) holders.push_back(node);
  }
  return holders;
}

}  // namespace

/// Finds the latest heartbeats that are elsewhere: each node is asked once for all that it is the
/// best to ask for, and of what it does not answer, the next best. Lives until all is known.
class heartbeat_readers::collection : public std::enable_shared_from_this<collection> {
 public:
  struct search {
    size_t place = 0;              ///< In the answer.
    std::vector<node_id> holders;  ///< Not asked yet, the best last.
  };
  using searches = std::unordered_map<monitor_number, search>;

  collection(questions& peers, uint32_t earlier, std::vector<latest> found, collected done)
      : peers_(peers), earlier_(earlier), found_(std::move(found)), done_(std::move(done)) {}

  void run(searches wanted) {
    ask(std::move(wanted));
    finish_one();
  }

 private:
  void ask(searches wanted) {
    const auto part_max =
        std::min<size_t>(monitors_per_question_max, heartbeats_per_answer_max / (earlier_ + 1));
    std::map<node_id, std::vector<searches>> parts;
    for (auto& [monitor, one] : wanted) {
      if (one.holders.empty()) {
        const std::lock_guard lock(mutex_);
        found_[one.place].is_away = true;
        continue;
      }
      auto& of = parts[one.holders.back()];
      one.holders.pop_back();
      if (of.empty() || of.back().size() == part_max) of.emplace_back();
      of.back().emplace(monitor, std::move(one));
    }
    for (auto& [holder, some] : parts) {
      for (auto& part : some)
        ask(holder, std::move(part));
    }
  }

  void ask(node_id holder, searches part) {
    std::vector<monitor_number> numbers;
    for (const auto& [monitor, one] : part)
      numbers.push_back(monitor);
    {
      const std::lock_guard lock(mutex_);
      ++open_;
    }
    peers_.ask(
        holder, question::standings, encode_latest_question({numbers, earlier_}), patience,
        [self = shared_from_this(), part = std::move(part)](
            const result<std::string>& answer) mutable { self->take(std::move(part), answer); });
  }

  void take(searches part, const result<std::string>& answer) {
    auto beats =
        answer ? decode_heartbeats(*answer) : result<std::vector<heartbeat>>(answer.failure());
    if (beats) {
      std::ranges::sort(*beats, std::greater(), &heartbeat::slot);
      const std::lock_guard lock(mutex_);
      for (auto& beat : *beats) {
        const auto found = part.find(beat.monitor);
        if (found == part.end()) continue;
        auto& of = found_[found->second.place];
        (of.beat ? of.earlier.emplace_back() : of.beat.emplace()) = std::move(beat);
      }
    } else {
      ask(std::move(part));
    }
    finish_one();
  }

  void finish_one() {
    {
      const std::lock_guard lock(mutex_);
      if (--open_ > 0) return;
    }
    done_(std::move(found_));
  }

  questions& peers_;
  const uint32_t earlier_;
  std::mutex mutex_;
  std::vector<latest> found_;
  size_t open_ = 1;  ///< Questions, and the beginning.
  const collected done_;
};

result<heartbeat_readers::reader> heartbeat_readers::of(const monitor_id& monitor) const {
  // No ownership: `here` outlives the object.
  const reader own{true, {std::shared_ptr<void>(), &parts_.here}};
  if (parts_.peers == nullptr) return own;
  const auto row = parts_.shards->shard_of_monitor(monitor);
  if (!row) return row.failure();
  auto holders = holders_of(*row);
  if (contains(holders, parts_.self)) return own;
  return reader{false, std::make_shared<remote_history>(*parts_.peers, std::move(holders))};
}

void heartbeat_readers::latest_of(const std::vector<monitor>& monitors, collected done) const {
  std::vector<const monitor*> each;
  each.reserve(monitors.size());
  for (const auto& one : monitors)
    each.push_back(&one);
  latest_of(each, 0, std::move(done));
}

void heartbeat_readers::latest_of(const std::vector<const monitor*>& monitors, uint32_t earlier,
                                  collected done) const {
  std::vector<latest> found(monitors.size());
  collection::searches elsewhere;
  for (size_t i = 0; i < monitors.size(); ++i) {
    const auto& one = *monitors[i];
    if (parts_.peers != nullptr) {
      const auto row = parts_.shards->shard_of_monitor(one.id);
      auto holders = row ? holders_of(*row) : std::vector<node_id>();
      if (row && !contains(holders, parts_.self)) {
        std::ranges::reverse(holders);
        elsewhere.emplace(one.number, collection::search{i, std::move(holders)});
        continue;
      }
    }
    found[i].beat = parts_.here.latest(one.number);
    if (found[i].beat) found[i].earlier = heartbeats_before(parts_.here, *found[i].beat, earlier);
  }
  if (elsewhere.empty()) return done(std::move(found));
  std::make_shared<collection>(*parts_.peers, earlier, std::move(found), std::move(done))
      ->run(std::move(elsewhere));
}

}  // namespace statushive::cluster
