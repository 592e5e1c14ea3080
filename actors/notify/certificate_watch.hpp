#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <mutex>

#include "actors/notify/cluster_port.hpp"
#include "proto/model/checks/server_certificate.hpp"

namespace statushive::notify {

/// Opens an alert for a certificate near its end, and takes a monitor out of that alert when it
/// sees another certificate, is paused or is deleted. The alert ends with its last monitor. It
/// compares with the state each time, so a proposal that is lost is made again. Errors: those of
/// reading the state. One thread uses it, except for is_of_interest.
class certificate_watch {
 public:
  /// Between two reads of all alerts.
  static constexpr std::chrono::seconds review_pause{60};
  /// A certificate that came back after it seemed replaced is on some servers behind the name. It
  /// counts as replaced only when the monitor has not seen it for this long.
  static constexpr std::chrono::hours mixed_patience{6};

  using reporter = std::function<void(const report_trouble&)>;
  /// The cluster and the clock outlive the object.
  certificate_watch(const cluster_port& cluster, const clock& time, reporter report)
      : cluster_(cluster), time_(time), report_(std::move(report)) {}

  /// Whether look_at could have anything to do. Cheap, for every check; any thread.
  [[nodiscard]] bool is_of_interest(const monitor_id& of, const server_certificate& seen) const;
  [[nodiscard]] result<void> look_at(const monitor_id& of, const server_certificate& seen);
  /// Learns of alerts that other nodes opened, and ends those of monitors that are not checked.
  /// Does nothing within review_pause of its last run.
  [[nodiscard]] result<void> review();

 private:
  /// A certificate alert that names a monitor, or did until it seemed replaced.
  struct warning {
    account_id account;
    timestamp expires_at;
    steady_time seen_at;
    bool seemed_replaced = false;
    bool is_mixed = false;
  };
  using warnings = std::map<subject_id, warning>;

  [[nodiscard]] result<void> warn(const monitor_id& of, const server_certificate& seen);
  [[nodiscard]] result<void> end_others(const monitor_id& of, const subject_id& current);
  void remember(const monitor_id& of, const subject_id& subject, const warning& what);
  void withdraw(const account_id& account, const subject_id& subject,
                std::vector<monitor_id> monitors) const;

  const cluster_port& cluster_;
  const clock& time_;
  const reporter report_;
  steady_time review_at_;
  /// Guards the keys of `warned_` against is_of_interest; only the one thread changes anything.
  mutable std::mutex mutex_;
  std::map<monitor_id, warnings> warned_;  ///< Each entry goes when its certificate expires.
};

}  // namespace statushive::notify
