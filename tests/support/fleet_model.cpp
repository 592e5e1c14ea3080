#include "tests/support/fleet_model.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <string>

namespace statushive::tests {
namespace {

using std::chrono::milliseconds;

constexpr double median_ms = 90;
constexpr double median_sigma = 0.9;
constexpr double log_median_min = 0.7;
constexpr double response_ms_max = 60'000;
constexpr double day_ms = 86'400'000;
constexpr std::array nodes{node_id(0x6f2a91c0'11223344), node_id(0xe40c55aa'1020'3040),
                           node_id(0x0b7d3e21'5566'7788)};

std::string text_of(uint32_t number, std::string before, std::string_view after) {
  return before.append(std::to_string(number)).append(after);
}

std::string address_of(monitor_number monitor) {
  const auto number = monitor.value();
  return "10." + std::to_string(number >> 16 & 255) + '.' + std::to_string(number >> 8 & 255) +
         '.' + std::to_string(number & 255);
}

}  // namespace

fleet_model::fleet_model(const settings& of)
    : of_(of), random_(of.seed * 0x9e3779b97f4a7c15 + 0x1234567) {
  members_.reserve(of.monitors);
  for (uint32_t number = 1; number <= of.monitors; ++number) {
    const auto phase = next() % static_cast<uint64_t>(of.period.count());
    const auto shard = static_cast<uint16_t>(next() % of.shards);
    members_.push_back({monitor_number(number), shard_number(shard), milliseconds(phase)});
  }
  std::ranges::sort(members_, {}, &member::phase);
  behaviours_.reserve(of.monitors);
  for (const auto& one : members_)
    behaviours_.push_back(make_behaviour(one));
}

// SplitMix64: eight bytes of state and a nanosecond for a number, where <random>'s engines and
// distributions would take longer than what is measured.
uint64_t fleet_model::next() {
  auto z = random_ += 0x9e3779b97f4a7c15;
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return z ^ z >> 31;
}

double fleet_model::uniform() {
  return (static_cast<double>(next() >> 11) + 0.5) * 0x1p-53;
}

double fleet_model::normal() {
  const auto radius = std::sqrt(-2 * std::log(uniform()));
  return radius * std::cos(2 * std::numbers::pi * uniform());
}

fleet_model::behaviour fleet_model::make_behaviour(const member& of) {
  behaviour one;
  one.log_median = std::max(log_median_min, std::log(median_ms) + median_sigma * normal());
  one.sigma = 0.05 + 0.25 * uniform();
  const auto share = uniform();
  one.checks = share < 0.70   ? kind::http
               : share < 0.85 ? kind::tcp
               : share < 0.95 ? kind::ping
                              : kind::dns;
  if (one.checks == kind::http) {
    const auto code = uniform();
    one.status_code = code < 0.930 ? 200 : code < 0.965 ? 301 : 204;
  }
  one.node = static_cast<uint32_t>(of.shard.value() % nodes.size());
  one.is_flappy = uniform() < 0.02;
  return one;
}

void fleet_model::maybe_break(behaviour& one, int64_t n) {
  if (n < one.down_until) return;
  const auto probability = one.is_flappy ? 1.0 / 50 : 1.0 / 14'400;
  if (uniform() >= probability) return;
  const auto slots = std::exp(std::log(one.is_flappy ? 2.0 : 5.0) + normal());
  one.down_until = n + 1 + static_cast<int64_t>(slots);
  one.trouble = static_cast<outage>(next() % 8);
  const bool needs_http = one.trouble == outage::unavailable ||
                          one.trouble == outage::bad_gateway ||
                          one.trouble == outage::server_error || one.trouble == outage::certificate;
  if (needs_http && one.checks != kind::http) one.trouble = outage::refused;
}

heartbeat fleet_model::check(size_t index, int64_t n) {
  auto& one = behaviours_[index];
  heartbeat beat;
  beat.monitor = members_[index].number;
  beat.slot = of_.start + n * of_.period + members_[index].phase;
  auto late_ms = -3 * std::log(uniform());
  if (next() % 64 == 0) late_ms += 300 * uniform();
  beat.start_delay = milliseconds(static_cast<int64_t>(late_ms));
  // A shard moves now and then.
  if (next() % 50'000 == 0) one.node = static_cast<uint32_t>((one.node + 1) % nodes.size());
  beat.node = nodes[one.node];
  maybe_break(one, n);
  if (n < one.down_until) {
    fail(one, beat);
  } else {
    answer(one, beat);
    if (of_.has_details && beat.status_code) add_details(one, beat);
  }
  return beat;
}

void fleet_model::answer(const behaviour& one, heartbeat& beat) {
  beat.result = check_result::up;
  if (one.status_code != 0) beat.status_code = one.status_code;
  const auto of_day = std::fmod(static_cast<double>(to_ms(beat.slot)), day_ms) / day_ms;
  auto exponent =
      one.log_median + 0.12 * std::sin(2 * std::numbers::pi * of_day) + one.sigma * normal();
  if (next() % 100 == 0) exponent += 0.7 + 1.6 * uniform();
  const auto ms = std::min(std::exp(exponent), response_ms_max);
  beat.response_time = milliseconds(static_cast<int64_t>(ms));
}

void fleet_model::add_details(behaviour& one, heartbeat& beat) {
  const auto part = [&](double share) {
    return static_cast<uint16_t>(share *
                                 std::min(std::exp(one.log_median + one.sigma / 2 * normal()),
                                          2.0 * static_cast<double>(beat.response_time.count())));
  };
  beat.timings = one.timings.of({0, part(0.15), part(0.3), part(0.05)}, beat.response_time);
  beat.certificate = {of_.start + std::chrono::seconds(beat.monitor.value() * 7919),
                      "Let's Encrypt"};
}

void fleet_model::fail(const behaviour& one, heartbeat& beat) {
  beat.result = check_result::down;
  const auto number = beat.monitor.value();
  const auto answer_with = [&](uint16_t code, uint64_t ms_spread) {
    beat.reason = failure_reason::http_status;
    beat.status_code = code;
    beat.response_time = milliseconds(40 + next() % ms_spread);
    beat.message = text_of(code, "expected status 200 to 299, got ", "");
  };
  switch (one.trouble) {
    case outage::unavailable: return answer_with(503, 200);
    case outage::bad_gateway: return answer_with(502, 200);
    case outage::server_error: return answer_with(500, 900);
    case outage::refused:
      beat.reason = failure_reason::connect_refused;
      beat.message = "connection refused by " + address_of(beat.monitor) + " port 443";
      return;
    case outage::timeout:
      beat.reason = failure_reason::response_timeout;
      beat.message = "no answer within 10 s";
      return;
    case outage::certificate:
      beat.reason = failure_reason::tls_expired;
      beat.message = text_of(number, "the certificate of host-", ".example.com has expired");
      return;
    case outage::name:
      beat.reason = failure_reason::dns_nxdomain;
      beat.message = text_of(number, "host-", ".example.com does not exist");
      return;
    case outage::reset:
      beat.reason = failure_reason::connection_reset;
      beat.message = "the connection was reset before an answer";
      return;
  }
}

}  // namespace statushive::tests
