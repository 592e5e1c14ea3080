#pragma once

#include <map>
#include <optional>
#include <set>

#include "actors/notify/certificate_watch.hpp"
#include "actors/notify/cluster_port.hpp"
#include "actors/notify/node_report.hpp"
#include "proto/model/checks/server_certificate.hpp"

namespace statushive::notify {

/// Brings into the state what only nodes can see: their troubles, certificates near their end, new
/// rules of time zones. It compares with the state each time, so what one proposal does not get
/// there, the next does. Errors: those of reading the state. Of one thread.
class lookout {
 public:
  /// A restart or an upgrade is no news.
  static constexpr std::chrono::seconds trouble_lasts{30};

  /// Both outlive the object.
  lookout(cluster_port& cluster, const clock& time) : cluster_(cluster), time_(time) {}

  /// Every few seconds. It alerts accounts with an administrator, and reviews certificate alerts.
  [[nodiscard]] result<void> look_at_nodes(const node_report& seen);
  [[nodiscard]] result<void> look_at_certificate(const monitor_id& of,
                                                 const server_certificate& seen) {
    return certificates_.look_at(of, seen);
  }
  /// Whether look_at_certificate is worth a call. Cheap; this alone is for any thread.
  [[nodiscard]] bool is_of_interest(const monitor_id& of, const server_certificate& seen) const {
    return certificates_.is_of_interest(of, seen);
  }
  /// Now and then: tzdata may have changed since a rule was saved.
  [[nodiscard]] result<void> look_at_zones();

 private:
  /// For each subject that this node can judge now: what is wrong, or nothing.
  using findings = std::map<subject_id, std::optional<alert_facts>>;

  [[nodiscard]] result<findings> judge_nodes(const node_report& seen);
  [[nodiscard]] result<void> find_operators();
  void report(const report_trouble& trouble);

  cluster_port& cluster_;
  const clock& time_;
  std::map<node_id, std::pair<steady_time, timestamp>> troubled_since_;
  std::set<account_id> operators_;
  steady_time operators_known_until_;
  std::set<std::pair<account_id, subject_id>> reporting_;  ///< Under way.
  certificate_watch certificates_{cluster_, time_,
                                  [this](const report_trouble& trouble) { report(trouble); }};
};

}  // namespace statushive::notify
