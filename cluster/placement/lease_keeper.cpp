#include "cluster/placement/lease_keeper.hpp"

#include "cluster/placement/decimal.hpp"

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds lease_life_max{60'000};

}  // namespace

std::string encode_lease(milliseconds life) {
  return std::to_string(life.count());
}

result<milliseconds> decode_lease(std::string_view bytes) {
  const auto count = read_decimal(bytes);
  if (!count || *count > static_cast<uint64_t>(lease_life_max.count())) return corrupt("lease");
  return milliseconds(*count);
}

void lease_keeper::tick(steady_time now, node_id leader, milliseconds life,
                        const node_troubles& own) {
  now_ = now;
  if (leader.is_none() || !attempts_.is_due(now)) return;
  const auto patience = life / 3;
  attempts_.begin(now, 2 * patience);
  questions_.ask(leader, question::lease, encode(own), patience,
                 [this, inbox = inbox_, now](const result<std::string>& answer) {
                   inbox->post([this, now, answer] { take(answer, now); });
                 });
}

void lease_keeper::tell_all(steady_time now, std::span<const node_id> others,
                            const node_troubles& own) {
  constexpr milliseconds pause{1'000};
  if (now < next_telling_) return;
  next_telling_ = now + pause;
  for (const auto one : others)
    questions_.ask(one, question::lease, encode(own), pause, [](const result<std::string>&) {});
}

void lease_keeper::take(const result<std::string>& answer, steady_time asked_at) {
  const auto life = answer ? decode_lease(*answer) : result<milliseconds>(answer.failure());
  if (!life) {
    ++missed_;
    attempts_.fail(now_);
    return;
  }
  ++renewed_;
  lease_.renew(asked_at, *life);
  attempts_.succeed(asked_at, *life / 3);
}

}  // namespace statushive::cluster
