#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "actors/gateway/backup_gateway.hpp"
#include "actors/gateway/control/gateway_services.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::storage {
class heartbeat_database;
}  // namespace statushive::storage

namespace statushive {

/// The backup_gateway of a node. An archive is made on a thread of its own, part by part, so that
/// it holds up no other read. Thread-safe.
class control_backup_gateway final : public backup_gateway {
 public:
  /// All must outlive the gateway and every source that it gave.
  control_backup_gateway(const gateway_services& shared, job_thread& thread,
                         const storage::heartbeat_database& heartbeats, std::string version);
  ~control_backup_gateway() override;

  void create(const caller& who, const std::optional<backup_base>& since,
              reply<std::shared_ptr<part_source>> answer) override;

  struct statistics {
    // Since the start.
    uint64_t completed = 0;
    uint64_t failed = 0;
    uint64_t abandoned = 0;  ///< The reader went away.
    uint64_t refused = 0;    ///< Another one was being made.
    uint64_t bytes = 0;
    std::optional<timestamp> completed_at;  ///< The latest one.
    std::string latest_failure;             ///< Since the latest one that was completed.
    bool is_running = false;
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const;

 private:
  class ledger;
  class parts;

  const gateway_services services_;
  job_thread& thread_;
  const storage::heartbeat_database& heartbeats_;
  const std::string version_;
  const std::shared_ptr<ledger> ledger_;
};

}  // namespace statushive
