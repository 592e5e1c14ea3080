#include "actors/notify/retry_schedule.hpp"

#include <algorithm>
#include <array>

namespace statushive::notify {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

/// Early tries matter most: a line that switches over is back in seconds.
constexpr auto back_off =
    std::to_array<milliseconds>({2s, 5s, 10s, 20s, 30s, 1min, 2min, 5min, 10min});
/// While a provider is down for all messages, the lane's breaker spares it. So the pause stays
/// short, and whichever node sends next finds the message due.
constexpr size_t outage_step_max = 3;
/// The first repeat of a refused message is in plain form. The others are for gateways such as
/// Apprise and signal-cli-rest-api, which answer 4xx when the service behind them is in trouble.
constexpr auto after_refusals = std::to_array<milliseconds>({0s, 10s, 1min, 10min});
static_assert(after_refusals.size() <= attempts_kept, "refusals are counted among the attempts");
/// Each of these repeats may be one more copy for the reader.
constexpr auto after_unconfirmed = std::to_array<milliseconds>({10s, 2min, 30min});

std::optional<milliseconds> pause_after_refusal(const notification& message) {
  if (!message.is_plain) return after_refusals.front();
  // A subscriber's address is refused by the server that knows it best.
  if (!message.subscriber.is_nil()) return {};
  const auto earlier = static_cast<size_t>(
      std::ranges::count(message.attempts, delivery_outcome::refused, &delivery_attempt::outcome));
  if (earlier >= after_refusals.size()) return {};
  return after_refusals.at(std::max<size_t>(earlier, 1));
}

}  // namespace

std::optional<milliseconds> pause_after(const notification& message, const channels::verdict& found,
                                        bool may_be_doubled, random_source& random) {
  using enum delivery_outcome;
  if (found.outcome == delivered || found.is_sure) return {};
  if (found.outcome == refused) return pause_after_refusal(message);
  if (found.outcome == gone) {
    const bool is_again = !message.attempts.empty() && message.attempts.back().outcome == gone;
    return is_again ? std::nullopt : std::optional(60s);
  }
  if (may_be_doubled) {
    if (message.unconfirmed_attempts >= after_unconfirmed.size()) return {};
    return after_unconfirmed.at(message.unconfirmed_attempts);
  }
  if (found.wait) return found.wait;
  std::array<uint8_t, 1> chance{};
  random.fill(chance);
  const auto last_step = found.is_outage ? outage_step_max : back_off.size() - 1;
  return back_off.at(std::min<size_t>(message.attempt_count, last_step)) *
         (80 + chance[0] * 40 / 255) / 100;
}

bool may_be_this_node(const notification& message, const channels::verdict& found) {
  return found.is_outage || found.outcome == delivery_outcome::gone ||
         (found.outcome == delivery_outcome::refused && message.subscriber.is_nil());
}

}  // namespace statushive::notify
