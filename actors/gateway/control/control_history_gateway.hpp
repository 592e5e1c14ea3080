#pragma once

#include <cstdint>
#include <memory>

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/history/account_places.hpp"
#include "actors/gateway/history_gateway.hpp"
#include "proto/vocabulary/figures.hpp"

namespace statushive::cluster {
class heartbeat_readers;
}

namespace statushive {

/// The history of monitors as the heartbeat database and the replicated state hold it. What memory
/// or the roll-ups of days answer is answered on the caller's thread; what takes heartbeats from
/// the disk, or a long history of states, is read on the thread for long reads, and what another
/// node has on the one that may wait for it. REQUIRES: it, and the exports that it gave, are
/// destroyed after the threads of its services were stopped.
class control_history_gateway final : public history_gateway {
 public:
  /// `heartbeats` must outlive the object and the exports that it gave.
  control_history_gateway(const gateway_services& shared,
                          const cluster::heartbeat_readers& heartbeats);

  /// Exports under way. Each has a part in memory while its client takes it: all together half of
  /// what the edge keeps for slow readers.
  static constexpr size_t exports_max = 128;
  /// Fewer than an account's long reads that may wait, so that its exports do not shut these out.
  static constexpr size_t exports_of_account_max = 4;

  void heartbeats(const caller& who, const monitor_id& id, const heartbeat_query& query,
                  reply<heartbeat_page> answer) override;
  void statistics(const caller& who, const monitor_id& id, std::chrono::hours window,
                  reply<window_statistics> answer) override;
  void series(const caller& who, const monitor_id& id, const series_query& query,
              reply<monitor_series> answer) override;
  void export_heartbeats(const caller& who, const monitor_id& id, const time_range& slots,
                         export_format format, reply<std::shared_ptr<part_source>> answer) override;

  struct export_counters {
    size_t under_way = 0;
    uint64_t refused = 0;
    static const figure_rows<export_counters> figures;
  };
  [[nodiscard]] export_counters exports() const;

 private:
  struct subject;

  [[nodiscard]] result<subject> admit(const caller& who, const monitor_id& id) const;

  const gateway_services services_;
  const cluster::heartbeat_readers& heartbeats_;
  account_places exports_{{.taken_max = exports_max, .taken_of_one_max = exports_of_account_max}};
};

}  // namespace statushive
