#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "proto/model/heartbeat.hpp"

namespace statushive::tests {

/// What a fleet of monitors records, for measurements: the same for the same settings. Of 100
/// monitors 70 check HTTP, 15 TCP, 10 ping and 5 DNS. Response times are lognormal: a monitor's
/// median around 90 ms (sigma 0.9), each check's around that by the monitor's own sigma of 0.05 to
/// 0.30, with 12 % between day and night and 1 % of spikes up to ten times. A check starts late by
/// 3 ms on average, exponentially, and 1 in 64 by up to 300 ms more. One check in 14,400 (ten days
/// of minutes) begins an outage of some slots with one reason and message, with 2 % of the monitors
/// one in 50. Nobody is in maintenance: a slot in which nothing ran has no heartbeat, and that
/// would only make figures better. Ideally coded, a heartbeat has 9.08 bits.
class fleet_model {
 public:
  struct settings {
    uint32_t monitors = 1;
    std::chrono::milliseconds period{60'000};
    timestamp start = from_ms(1'700'006'400'000);  ///< A UTC midnight.
    uint64_t seed = 7;
    uint16_t shards = 64;
    /// Checks that got a status have a certificate, and parts: 15, 30 and 5 % of the median for
    /// connecting, TLS and transfer, each with half the monitor's sigma. Names are cached.
    bool has_details = false;
  };
  /// Numbers count from 1; the phases are spread over the period.
  struct member {
    monitor_number number;
    shard_number shard;
    std::chrono::milliseconds phase{};
  };

  explicit fleet_model(const settings& of);

  [[nodiscard]] const settings& of() const { return of_; }
  /// In the order of their phases.
  [[nodiscard]] const std::vector<member>& members() const { return members_; }
  /// What the nth check since the start of the member at `index` finds. REQUIRES: n does not fall
  /// from call to call for the same member
  [[nodiscard]] heartbeat check(size_t index, int64_t n);

 private:
  enum class kind : uint8_t { http, tcp, ping, dns };
  enum class outage : uint8_t {
    refused,
    unavailable,
    bad_gateway,
    server_error,
    timeout,
    certificate,
    name,
    reset
  };
  /// How a member behaves, and in which outage it is.
  struct behaviour {
    double log_median = 0;
    double sigma = 0;
    kind checks = kind::http;
    bool is_flappy = false;
    uint16_t status_code = 0;  ///< When up; 0 where there is none.
    uint32_t node = 0;
    int64_t down_until = 0;  ///< The first slot that is up again.
    outage trouble = outage::refused;
    steady_timings timings;
  };

  uint64_t next();
  /// Above 0 and below 1.
  double uniform();
  double normal();
  [[nodiscard]] behaviour make_behaviour(const member& of);
  void maybe_break(behaviour& one, int64_t n);
  void answer(const behaviour& one, heartbeat& beat);
  void add_details(behaviour& one, heartbeat& beat);
  void fail(const behaviour& one, heartbeat& beat);

  settings of_;
  uint64_t random_;
  std::vector<member> members_;
  std::vector<behaviour> behaviours_;  ///< As members_.
};

}  // namespace statushive::tests
